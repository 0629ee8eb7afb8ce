#!/usr/bin/env bash
# Prints a release's notes: the section "## VERSION" of the changelog on stdin. Fails without one.
#
#   release_notes.sh VERSION ADDRESS <CHANGELOG.md
#
# The notes are shown outside the repository, so their links get ADDRESS, that of the release's tree.
set -euo pipefail

version=$1 address=$2
notes=$(awk -v version="$version" '/^## / { is_wanted = $2 == version; next } is_wanted')
if [[ ! $notes ]]; then
  echo "release_notes.sh: the changelog has no section \"## $version\"" >&2
  exit 1
fi
sed -E "s|\]\(#|](CHANGELOG.md#|g; s|\]\(([^:)]+)\)|]($address/\1)|g" <<<"$notes"
