# Mutation testing. Each stage builds its own mutants: see mutant_suites.bzl.
load("//tools:python.bzl", "python_test")
load("//tools:stages.bzl", "STAGES")
load("//tools:tree.bzl", "code_in", "package_files")

package(default_visibility = ["//:__subpackages__"])

package_files()

exports_files([
    "mutants.bzl",
    "mutants.py",
])

python_test(
    name = "mutants_find_test",
    args = ["find"],
    data = ["//learn:bzl_tables"] + code_in(STAGES),
    program = "mutants.py",
    tags = ["in_step"],
)
