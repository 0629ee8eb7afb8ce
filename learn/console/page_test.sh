#!/usr/bin/env bash
# Runs page_test.mjs, the first argument, with Node.js.
set -euo pipefail

if ! command -v node >/dev/null; then
  echo "SKIPPED: nodejs is not installed"
  exit 0
fi

# Without package.json, Node.js would load the page's ES modules as CommonJS.
copy=$TEST_TMPDIR/page_test
mkdir -p "$copy"
cp -RL "$(dirname "$1")"/{page,page_test.mjs} "$copy"
echo '{"type": "module"}' >"$copy/package.json"
cd "$copy"
exec node --test page_test.mjs
