#!/usr/bin/env bash
# Makes the levels' page, and runs the tests beside this file on it: levels_test.sh [LEVEL]...
# With NIGHTLY=1, they play more games, and the printed C++ tests are compiled.
set -euo pipefail
tests=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
# shellcheck source=tools/setup.sh
source "$tests/../../../tools/setup.sh"
skip_without "${browser_packages[@]}"
page=$TEST_TMPDIR/levels
export PYTHONPATH=$tree:$tree/tests/console PYTHONDONTWRITEBYTECODE=1
/usr/bin/python3 "$tests/../make.py" "$page" "$@"
"$tree/learn/console/page_lint_test.sh" "$page"/{main,worker}.js
cp "$tests"/*.{mjs,txt} "$page"
(cd "$page" && node --test ./*_test.mjs)
/usr/bin/python3 "$tests/page_test.py" "$page"
if [[ ${NIGHTLY:-} ]]; then
  (cd "$page" && node print_tests.mjs) | /usr/bin/python3 "$tests/printed_test.py"
fi
