# The features for operators: see README.md. This package only lists their files. Each
# stage compiles them into its own libraries, in //tools:stage.bzl.
load("//tools:stages.bzl", "stages_with")
load("//tools:tree.bzl", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

# For mutants, which replace one source.
exports_files(glob(
    ["*/*/*.cc"],
    allow_empty = True,
))

# The files that each of a stage's libraries gets, without their endings.
_FILES_OF_LIBRARY = {
    "client_lib": ["{stage}/extras/client_*"],
    "client_main": ["{stage}/extras/cli_*"],
    "disk": ["{stage}/extras/data_directory_*"],
    "guard": ["{stage}/guard/*"],
    "guarded_node": ["{stage}/guard/guarded_node"],
    "replica": ["{stage}/extras/replica_*"],
    "server_lib": [
        "{stage}/extras/api_*",
        "{stage}/extras/server_*",
    ],
}

# Such as :stage8_membership_disk_cc, and :stage8_membership_disk_h.
[
    filegroup(
        name = "%s_%s_%s" % (stage, library, ending),
        srcs = glob(
            [file.format(stage = stage) + "." + ending for file in files],
            allow_empty = True,
        ),
    )
    for stage in stages_with("operations")
    for library, files in _FILES_OF_LIBRARY.items()
    for ending in ("cc", "h")
]
