#!/usr/bin/env bash
# Runs page_test.mjs, the first argument, with Node.js.
set -euo pipefail

if ! printf 'v26\n%s\n' "$(node --version 2>/dev/null)" | sort -VC; then
  echo "SKIPPED: Node.js 26 is not installed"
  exit 0
fi

cd "$(dirname "$1")"
exec node --test page_test.mjs
