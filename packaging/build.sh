#!/usr/bin/env bash
# Builds raft-kv.deb and raft-kv.tar.gz, and puts them into the current directory.
set -euo pipefail

here=$PWD
# shellcheck source=tools/setup.sh
source "$(dirname "${BASH_SOURCE[0]}")/../tools/setup.sh"

# The package depends on this system's libraries, so conda-forge's or a container's won't do.
{ has_compiler && install_by_apt; } || die "this needs Debian or Ubuntu with GCC 16$trouble"
enter_tree "$tree"
bazel build --config=opt //packaging:deb //packaging:tar
install -m 644 bazel-bin/packaging/raft-kv.{deb,tar.gz} "$here"
say "raft-kv.deb and raft-kv.tar.gz are in $here."
