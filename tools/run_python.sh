#!/usr/bin/env bash
# Runs a Python program of this repository as a test: its name, then its
# arguments. Bazel's own rules for that would have to be downloaded.
set -euo pipefail

# A file in a package runs as a module, so its imports start at the repository's root.
if [[ -e ${1%/*}/__init__.py ]]; then
  module=${1%.py}
  exec python3 -B -m "${module//\//.}" "${@:2}"
fi
exec python3 -B "$@"
