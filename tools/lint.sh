#!/usr/bin/env bash
# Installs the linters and runs them on the files that were added after the last release without
# linters, committed or not. lint.py names that commit, and lists the options.
set -euo pipefail

tools=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=tools/setup.sh
source "$tools/setup.sh"

install_packages "${lint_packages[@]}"
exec python3 -B "$tools/lint.py" "$@"
