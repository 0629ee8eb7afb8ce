#!/usr/bin/env bash
# Adds the page of the hunts to that of the exercises, whose editor and compiler it
# uses: book/hunt/make.sh DIRECTORY. book/write/make.sh calls it last.
set -euo pipefail
out=$(realpath "$1")
cd "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/../.."
# shellcheck source=book/live/clang.sh
source book/live/clang.sh
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
mkdir -p "$out/hunt" "$work/cores"
/usr/bin/python3 -B -m book.hunt.tables "$out" "$work/cores"

# Compiles the sources on stdin into $1.
compile_for_hunts() {
  level=z compile 6 "$@" -iquote book/hunt/stand_ins -I book/hunt/stand_ins \
    -iquote stage6_election/raft
}

# Compiles one file of a core into the directory $1.
compile_part() {
  echo "$2" | compile_for_hunts "$1/$(basename "$2" .cc).o" -include-pch "$work/core.pch"
}

# Its branches are counted, as the learner's are: a faulty core may never settle().
ls learn/hunts/{cluster,follower,nodes,observer}.cc tests/paper/hand_driven.cc book/hunt/*.cc |
  compile_for_hunts "$out/hunt/runner.o" -D_LIBCPP_ENABLE_ASSERTIONS=1 \
    -Xclang -fsanitize-coverage-type=1 -Xclang -fsanitize-coverage-trace-pc &
echo stage6_election/raft/raft_node.h |
  compile_for_hunts "$work/core.pch" -Xclang -emit-pch -fpch-instantiate-templates
wait $!

export -f compile_for_hunts compile_part
export work
{
  for file in stage6_election/raft/*.cc; do printf '%s\n' "$work" "$file"; done
  for file in "$work"/cores/*.cc; do printf '%s\n' "$out/hunt" "$file"; done
} | xargs -d '\n' -n 2 -P "$(nproc)" bash -euo pipefail -c 'compile_part "$@"' --
# The linker takes from an archive only the files that a mutant has not replaced.
ar rcSD "$out/hunt/course.a" "$work"/*.o
gzip -nfS .bin "$out"/hunt/*.[ao]
node book/hunt/pack.mjs "$out"
