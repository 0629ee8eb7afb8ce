# A simulated kernel that judges the socket exercises: see trial.h and suites.bzl.
load("@rules_cc//cc:defs.bzl", "cc_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools:cc.bzl", "layer", "raft_cc_binary", "raft_cc_library", "raft_cc_test")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

exports_files(glob(["*_trial_test.cc"]))

# The calls that calls_of_*.cc replace with simulated ones.
_CALLS = """
    accept accept4 bind close connect fcntl getpeername getsockopt ioctl listen setsockopt
    shutdown read readv recv recvfrom recvmsg send sendmsg sendto write writev
    epoll_create1 epoll_ctl epoll_wait eventfd nanosleep poll ppoll select sleep usleep
    clock_gettime gettimeofday time
    _ZNSt6chrono3_V212steady_clock3nowEv _ZNSt6chrono3_V212system_clock3nowEv
""".replace("\n", " ").split(" ")

layer(
    name = "kernel",
    testonly = True,
    files = ["*"],
    # With muldefs, a suite may also replace a function of the course.
    linkopts = ["-Wl,--wrap=" + call for call in _CALLS if call] + ["-Wl,-z,muldefs"],
    without = ["scenes*"],
    deps = [
        "//common/net/socket",
        "//third_party:cppunit",
    ],
    alwayslink = True,
)

raft_cc_test(
    name = "judge_test",
    tags = ["thorough"],
    deps = [":kernel"],
)

raft_cc_library(
    name = "scenes",
    testonly = True,
    srcs = ["scenes.cc"],
    hdrs = ["scenes.h"],
)

raft_cc_binary(
    name = "scenes_on_linux",
    testonly = True,
    srcs = ["scenes_on_linux.cc"],
    deps = [
        ":scenes",
        "//common",
    ],
)

# This is no raft_cc_binary, because such a program checks its standard descriptors when it starts,
# and would ask the simulated kernel for them.
cc_binary(
    name = "scenes_on_model",
    testonly = True,
    srcs = ["scenes_on_model.cc"],
    deps = [
        ":kernel",
        ":scenes",
    ],
)

sh_test(
    name = "model_test",
    size = "small",
    srcs = ["model_test.sh"],
    data = [
        ":scenes_on_linux",
        ":scenes_on_model",
    ],
    # The test gets a network of its own, so that no other test can take a port that it has freed.
    tags = [
        "block-network",
        "thorough",
    ],
)
