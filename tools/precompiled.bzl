"""A precompiled header with the standard headers that most sources include.

cc.bzl includes them before each source. g++ loads the precompiled file if it fits the
compilation's flags, and otherwise reads the headers as usual. A source must still include
what it uses: other workspaces, the linter and --config=opt compile it without them.
"""

load("@raft_headers//:flags.bzl", "COMPILER")
load("@rules_cc//cc:defs.bzl", "cc_library")

_HEADERS = """
    algorithm array atomic chrono condition_variable deque expected filesystem fstream functional future
    map memory mutex optional random set sstream string thread unordered_map variant vector
"""

# The flags from .bazelrc and from Bazel's defaults that must match for g++ to use the file.
_FLAGS = "-std=c++23 -Og -fPIC -fstack-protector"

def precompiled_header(name):
    """A library with NAME.h and NAME.h.gch. It is empty without --define=files=precompiled."""
    native.genrule(
        name = name + "_files",
        outs = [name + ".h", name + ".h.gch"],
        cmd = "printf '#include <%s>\\n' {headers} >{header} && {compile} {header}".format(
            compile = "%s -x c++-header %s" % (COMPILER, _FLAGS),
            header = "$(location %s.h)" % name,
            headers = _HEADERS.replace("\n", ""),
        ),
        message = "Precompiling",
        tags = ["manual"],
    )
    cc_library(
        name = name,
        textual_hdrs = select({
            "//tools:files_precompiled": [name + "_files"],
            "//conditions:default": [],
        }),
        visibility = ["//:__subpackages__"],
    )
