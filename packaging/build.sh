#!/usr/bin/env bash
# Builds raft-kv.deb and raft-kv.tar.gz, and puts them into the current directory.
set -euo pipefail

here=$PWD
# shellcheck source=tools/setup.sh
source "$(dirname "${BASH_SOURCE[0]}")/../tools/setup.sh"

install_packages
enter_tree "$tree"
bazel build --config=opt //packaging:deb //packaging:tar
install -m 644 bazel-bin/packaging/raft-kv.{deb,tar.gz} "$here"
say "raft-kv.deb and raft-kv.tar.gz are in $here."
