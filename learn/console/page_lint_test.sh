#!/usr/bin/env bash
# Type-checks JavaScript with the TypeScript compiler, which finds undefined and
# unused names, and values that contradict their JSDoc types. The arguments are
# modules, which are checked together with everything that they import.
set -euo pipefail

if ! command -v tsc >/dev/null; then
  echo "SKIPPED: node-typescript is not installed"
  exit 0
fi

exec tsc --allowJs --checkJs --noEmit --target es2022 --module es2022 \
  --lib es2022,dom,dom.iterable --noUnusedLocals --noUnusedParameters \
  --noImplicitReturns --noFallthroughCasesInSwitch "$@"
