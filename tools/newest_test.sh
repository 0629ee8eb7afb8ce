#!/usr/bin/env bash
# Checks that the last stage's server builds without a warning, and runs, with the newest
# GCC and libraries of conda-forge, and that the tests of common/ pass with them.
# Distributions get these versions later.
set -euo pipefail
# shellcheck source=tools/setup.sh
source "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/setup.sh"
export HOME=$TEST_TMPDIR
trap 'chmod -R u+w "$HOME"; find "$HOME" -mindepth 1 -delete' EXIT
command -v micromamba >/dev/null || { echo "SKIPPED: micromamba is not installed"; exit; }
newest=$HOME/newest
micromamba create -y -p "$newest" --override-channels -c conda-forge \
  conda-gcc-specs cppunit gxx libedit libprotobuf openssl pkg-config poco \
  prometheus-cpp zlib
enter_tree "$tree"
# --symlink_prefix=/ creates no bazel-* links: those in the tree belong to the user's Bazel.
options=(--symlink_prefix=/ --config=werror "--repo_env=CC=$newest/bin/gcc"
  --{repo,action,test}_env=PATH="$newest/bin:/usr/bin:/bin")
bazel test --keep_going "${options[@]}" //common/... //stage8_membership:server
cd "$(bazel info bazel-bin)"
PYTHONPATH=$tree/tests/console python3 -B - <<'END'
from console_process import Console

with Console("stage8_membership", "--nodes=3") as cluster:
    cluster.wait_for("an applied entry", lambda events: any(
        event["event"] == "apply" for event in events))
END
cd "$tree"
bazel shutdown
