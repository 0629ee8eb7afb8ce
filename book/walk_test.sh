#!/usr/bin/env bash
# Makes the whole web site, and runs walk_test.py on it.
set -euo pipefail
cd "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/.."
site=$TEST_TMPDIR/site
env -u TEST_TMPDIR book/make.sh "$site"
PYTHONPATH=.:tests/console /usr/bin/python3 -B book/walk_test.py "$site"
