# What all Python packages below this folder import.
filegroup(
    name = "sources",
    srcs = glob(["*.py"]),
    visibility = ["//:__subpackages__"],
)
