"""Builds the mutants of a stage's core and the test that kills them."""

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tests/sim/mutants:mutants.bzl", "HUNT_CORES", "MUTANTS", "MUTATED_STAGES", "is_judged_in")
load("//tools:cc.bzl", "is_here", "raft_cc_binary", "raft_cc_library", "stage_number")
load("//tools:suites.bzl", "program_of")
load("//tools:tree.bzl", "course_glob")

# To compile a hundred mutants takes minutes, and only somebody who changes the
# tests learns from it. So they are made on demand, and by CI: see
# //tests:mutants.
_TAGS = ["manual"]

# A simulator that finds something soon.
_FLAWED_SIM = "mutant_leader_commit_not_clamped_sim"

# The mutants whose stories counterexample_test.py reads, by stage.
_STORY_MUTANTS = {
    7: [
        "deposed_leader_says_not_executed",
        "first_write_ignores_the_floor",
        "late_read_index_accepted",
        "log_of_another_history_kept",
        "match_index_falls",
        "old_snapshot_sent_for_ever",
        "refused_vote_counted",
        "restore_keeps_deleted_keys",
    ],
    8: [
        "installed_snapshot_without_its_configuration",
        "leaving_server_gives_up_early",
    ],
}

def mutant_suites():
    """To be called when the suites that kill mutants are declared."""
    stage = stage_number()
    for core in HUNT_CORES:
        if is_here(core["since"], core["until"]):
            _mutant(core)
    if stage not in MUTATED_STAGES:
        return
    programs = []
    for mutant in MUTANTS:
        if is_here(mutant["since"], mutant["until"]):
            killers = _mutant(mutant)
            if is_judged_in(stage, mutant):
                programs += killers
    sh_test(
        name = "mutants_test",
        size = "large",
        srcs = ["//tests/sim/mutants:mutants.py"],
        args = [
            "kill",
            native.package_name(),
        ],
        data = programs + ["//learn:bzl_tables"],
        tags = _TAGS,
    )
    if stage == MUTATED_STAGES[0]:
        sh_test(
            name = "receipt_test",
            size = "medium",
            srcs = ["//tests/sim/story:receipt_test.py"],
            args = [native.package_name() + "/" + _FLAWED_SIM],
            data = [_FLAWED_SIM],
            tags = ["tests/sim", "thorough"],
        )
    if stage in _STORY_MUTANTS:
        _counterexample_test(stage)

def _counterexample_test(stage):
    programs = ["mutant_%s_sim" % name for name in _STORY_MUTANTS[stage]]
    for program in programs:
        if not native.existing_rule(program):
            _program(program[:-len("_sim")], "sim")
    sh_test(
        name = "counterexample_test",
        size = "medium",
        srcs = ["//tests/sim/story:counterexample_test.py"],
        args = ["Stage%dTest" % stage, native.package_name()],
        data = programs + [":sim"],
        tags = ["slow", "thorough"],
    )

def _mutant(mutant):
    """Builds what runs the mutant; returns the programs that are to notice it."""
    name = "mutant_" + mutant["name"]
    file, folder, layer = _place_of(mutant)
    source = "%s/%s" % (name, mutant["file"])
    native.genrule(
        name = name + "_file",
        srcs = [file],
        outs = [source],
        cmd = "python3 -B $(location //tests/sim/mutants:mutants.py) mutate %s %s $(location %s) >$@" % (
            mutant["name"],
            native.package_name(),
            file,
        ),
        tools = [
            "//learn:bzl_tables",
            "//tests/sim/mutants:mutants.py",
        ],
        tags = _TAGS,
    )

    # A library comes before those that it depends on when a program is linked.
    # So the linker finds the mutant's functions first, and ignores the stage's.
    raft_cc_library(
        name = name,
        testonly = True,
        srcs = [source],
        copts = [
            "-w",
            # It includes what is beside the stage's file.
            "-iquote",
            folder,
        ],
        linkopts = ["-Wl,-z,muldefs"],
        deps = [layer],
        alwayslink = True,
        tags = _TAGS,
    )
    for program in mutant["programs"]:
        # No stage but the sixth can be asked.
        if program != "ask" or native.existing_rule(program):
            _program(name, program)
    killers = {killer.split(".")[0]: None for killer in mutant["killed_by"]}
    return [_program(name, killer) for killer in killers.keys()]

def _place_of(mutant):
    """Returns the label of the source that a mutant changes, its folder, and its layer."""
    stage, file = native.package_name(), mutant["file"]
    found = course_glob(["**/" + file])
    return found[0], "%s/%s" % (stage, found[0].rpartition("/")[0]), _layer_of(found[0])

def _layer_of(file):
    """The stage's layer that has a source."""
    for name, rule in native.existing_rules().items():
        if name.endswith("_source") and ":" + file in rule.get("srcs", []):
            return name[:-len("_source")]

    # A layer of one file has no combined source, and is named after its folder.
    return file.partition("/")[0]

def _program(name, original):
    """A program or suite of the stage, with the mutant in it."""
    whole = program_of(original)
    rule = native.existing_rule(whole)
    if rule == None:
        fail("%s is to run in %s, which is not there" % (name, original))

    # Compiled once, for all mutants that it runs.
    objects = whole + "_for_mutants"
    if native.existing_rule(objects) == None:
        raft_cc_library(
            name = objects,
            testonly = True,
            srcs = list(rule.get("srcs", [])),
            deps = [one for one in rule["deps"] if not one.endswith(":precompiled")],  # cc.bzl adds it.
            alwayslink = True,
            tags = _TAGS,
        )

    program = "%s_%s" % (name, original)
    raft_cc_binary(
        name = program,
        testonly = True,
        deps = [
            name,
            objects,
        ],
        tags = _TAGS,
    )
    return program
