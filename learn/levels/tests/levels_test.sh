#!/usr/bin/env bash
# Makes the levels' page, and runs the tests beside this file on it: levels_test.sh [LEVEL]...
# With NIGHTLY=1, they play more games, and the printed C++ tests are compiled.
set -euo pipefail
tests=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
root=$tests/../../..
page=$TEST_TMPDIR/levels
export PYTHONDONTWRITEBYTECODE=1
type node >/dev/null || {
  echo "SKIPPED: Node.js is not installed, see tools/setup.sh"
  exit
}
(cd "$root" && python3 -m learn.levels.make "$page" "$@") || {
  (($? == 3)) || exit 1
  echo "SKIPPED: no clang for wasm32-wasi is installed, see tools/setup.sh"
  exit
}
"$root/learn/console/page_lint_test.sh" "$page"/{main,worker}.js
cp "$tests"/*.{mjs,txt} "$page"
echo '{"type": "module"}' >"$page/package.json"
(cd "$page" && node --test ./*_test.mjs)
PYTHONPATH=$root/tests/console /usr/bin/python3 "$tests/page_test.py" "$page"
if [[ ${NIGHTLY:-} ]]; then
  (cd "$page" && node print_tests.mjs) | PYTHONPATH=$root /usr/bin/python3 "$tests/printed_test.py"
fi
