"""The targets of the program `ask` and of its tests. //tests:suites.bzl declares them in a stage."""

load("//tools:cc.bzl", "combined_library", "each_stage", "raft_cc_binary", "raft_cc_library")
load("//tools:suites.bzl", "suite", "test_program")

def ask_suites():
    """Declares :ask, its libraries and its tests: bazel run //stage6_election:ask"""
    _each_stage(
        name = "ask_lib",
        srcs = [
            "ask.cc",
            "asked_core.cc",
            "election.cc",
            "exam.cc",
            "history.cc",
            "page.cc",
            "question.cc",
            "quiz.cc",
            "quiz_kinds.cc",
            "reader.cc",
            "rules_of_thumb.cc",
            "search.cc",
            "suggest.cc",
            "terminal_quiz.cc",
            "words.cc",
        ],
        rule = combined_library,
        testonly = True,
    )
    _each_stage(
        name = "ask_main",
        rule = raft_cc_library,
        testonly = True,
        alwayslink = True,
        deps = [":ask_lib", "//common/program"],
    )
    _each_stage(
        name = "ask",
        srcs = [],
        rule = raft_cc_binary,
        testonly = True,
        deps = [":ask_main"],
    )
    test_program(
        name = "ask_suites_test",
        folder = "//learn/ask",
        of = "raft",
        # Its searches take long, and they test this tool, not the stage.
        tags = ["thorough"],
        deps = [":ask_lib", ":paper_helpers"],
        suites = [
            suite("ask_test", since = 6, until = 6),
            suite("ask_history_test", since = 6, until = 6),
            suite("ask_order_test", since = 6, until = 6),
            suite("ask_quiz_test", since = 6, until = 6),
        ],
    )

# Only stage 6 gets these targets, because a question describes a log by its terms alone. From stage
# 7 on, logs begin with a snapshot, and from stage 8 on they contain configurations.
def _each_stage(**kwargs):
    each_stage(folder = "//learn/ask", of = "raft", since = 6, until = 6, **kwargs)
