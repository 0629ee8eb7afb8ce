#!/usr/bin/env bash
# Runs a cluster and the socket exercises' tests with conda-forge's packages, as a user without
# root does.
set -euo pipefail
# shellcheck source=tools/setup.sh
source "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/setup.sh"
export HOME=$TEST_TMPDIR
trap 'chmod -R u+w "$HOME"; find "$HOME" -mindepth 1 -delete' EXIT
command -v micromamba >/dev/null || { echo "SKIPPED: micromamba is not installed"; exit; }
install_by_conda
enter_tree "$tree"
# ./practice links in this way: see learn/practice/kit.bzl.
echo 'int main() {}' | g++ -fuse-ld=gold -Wl,--start-lib,--end-lib -o "$HOME/linked" -x c++ -
# --symlink_prefix=/ creates no bazel-* links: those in the tree belong to the user's Bazel.
bazel build --symlink_prefix=/ //stage6_election:server
# Compared with Debian, these packages have an older C library, which the simulated kernel of the
# socket exercises must fit, and a newer SQLite.
bazel test --symlink_prefix=/ //tests/kernel:all //stage0_kv:kernel_trials_test \
  //tests:sql_example_test
cd "$(bazel info bazel-bin)"
PYTHONPATH=$tree/tests/console python3 -B - <<'END'
from console_process import Console

with Console("stage6_election", "--nodes=3") as cluster:
    cluster.wait_for("an applied entry", lambda events: any(
        event["event"] == "apply" for event in events))
END
cd "$tree"
bazel shutdown
