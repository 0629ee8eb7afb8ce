# shellcheck shell=bash
# The functions behind ./check --all, which runs all checks of the course in named groups.
# groups_usage() says what each group checks. ./check sources this file after setup.sh.
# shellcheck disable=SC2154 # setup.sh sets the lists of packages.

readonly groups=(lint tests site console firefox exercises mutants seeds pages builds apart bazels asan tsan coverage root)

groups_usage() {
  cat <<'END'
Usage: ./check --all [GROUP...]

Runs the groups that you name, or all, and prints each one's result, time and skips.
It needs Debian 12 with GCC 16, CMake 4.4 and Node.js 26.
Run it as root, because it installs missing packages and some checks start containers.
On two cores, one group can take an hour, and all of them take many hours. So name only
those that a change touches.

  lint       the linters pass, also on the workflows, and each test is in a group
  tests      bazel test //..., a node's memory bound under a thousand greedy clients,
             and the traces of stages 4, 5 and 7
  site       the web site, in Chromium
  console    the levels and the console, in Chromium
  firefox    the learner's pages, in Firefox. For WebKit, see tests/console/headless.py
  exercises  each exercise, hunt and experiment
  mutants    the tests find deliberate bugs (mutation testing)
  seeds      simulation with new seeds each day, the patches of docs/change_raft.md,
             and the playground against real servers
  pages      the pages' slow commands, and the Patroni demo
  builds     the package, the git tags, the examples, CMake, conda-forge's packages,
             also the newest, the manual's commands with Python 3.9, and a cluster
             with servers of the last release
  apart      each source file compiles alone
  bazels     a stage with Bazel 7 to 9; an exercise and the examples with Bazel 9.
             Without a network, this group is skipped, but on GitHub it fails
  asan       the C++ tests with AddressSanitizer and UBSan, except for those that only
             repeat shared suites in one more stage
  tsan       the same with ThreadSanitizer, except for code that starts no thread, such
             as the core and the simulator
  coverage   each stage's coverage: see tests/README.md
  root       the operator's manual in systemd containers, real network links, and a
             full disk

A skip is a failure, here and in CI, unless tools/allowed_skips.txt has it. A script
that skips prints "SKIPPED: reason".

Each test runs in a group. Its Bazel tags say where else it runs:

  thorough   not in a plain ./check, but in CI. It is for a test of the tools or the
             product that takes over five seconds, or needs a compilation of its own
  nightly    neither in a plain ./check nor in CI, but in bazel test //... It is for a
             CppUnit program that adds little to the others
  manual     not even in bazel test //... It is for a test that only maintainers need,
             which must be named in a group of tools/groups.sh
  browser    in CI, although it is manual
  slow       not with --quick
  in_step    The test only keeps the text and the exercises in step with the code.
             ./check lists its failure separately, because an experiment may ignore it
END
}

# Bazel queries. The first has the tests of `bazel test //...`.
readonly default_tests='(tests(//...) - attr(tags, "\bmanual\b", //...))'

# The C++ programs that only repeat shared suites in one more stage. Of those with the tag "nightly",
# these are no such repeats: stories_test runs its stage's whole server and client, stage 7's core
# differs from both neighbours', and the others have sources of their own.
readonly repeated_tests='(attr(tags, nightly, //...) - //stage7_compaction:sim_suites_test -
  filter(":(stories|hunt_solutions|lab|explore_leavers)_test$", //...))'
readonly sanitized_tests="(kind(cc_test, $default_tests) - $repeated_tests +
  //tests:client_lock_test + //tests:service_test)"

# The programs whose tested code starts no thread, so that ThreadSanitizer can find nothing in it.
# The simulator's suites have only the threads of tests/support/program.h, which each story has too.
readonly single_threaded_tests='(attr(tags, "tests/(paper|guard|sim)", //...) +
  filter(":(playground_suites|ask_suites|log_output|explore_leavers)_test$", //...))'

# Each group's Bazel tests, as a query. A new test with the tag "manual" must match one.
declare -rA tests_of_group=(
  [tests]="$default_tests + //tests:greedy_clients_test + //tests/figures:traces_again_test"
  [site]='//book:all'
  [console]='attr(tags, manual, //tests/console:all + //learn/levels:all)'
  [firefox]='//book:walk_test + //book:write_test + //book:hunt_test + //book:pictures_test +
    //learn/levels:levels_test'
  [exercises]='//tests:practice + //learn/practice:experiments_test + //learn/path:finale_test +
    //learn/own_node:wire_mistakes_test + //tests:released_solutions'
  [mutants]='//tests:mutants'
  [seeds]='//tests:seeds + //tests:change_raft_test + //tests/playground:random_test'
  [builds]='//tests:examples + //tests:tags_test + //library:cmake_test + //tools:conda_test +
    //tools:newest_test + //tools:old_pythons_test + //tests:mixed_cluster_test'
  [asan]=$sanitized_tests
  [tsan]="$sanitized_tests - $single_threaded_tests"
  [root]='//tests:operating_test + //tests/net:real_links_test'
)

# Installs what the group $1 needs, runs its commands, and then its Bazel tests.
run_group() {
  # One test per core, because most tests keep a core busy.
  local status=0 stage tests options=(--local_test_jobs=HOST_CPUS)
  case $1 in
    lint) run check_groups; run tools/lint.sh; run from_conda actionlint ;;
    # This also builds the other targets.
    tests) require_packages node-typescript; options=(//...) ;;
    site) share_site ;;
    console) require_packages "${browser_packages[@]}" ;;
    firefox)
      require_packages firefox-esr "${browser_packages[@]}"
      run from_conda geckodriver --version
      [[ -d $scratch/geckodriver ]] || return "$status"
      share_site
      options+=(--test_env=BROWSER=firefox "--test_env=PATH=$scratch/geckodriver/bin:$PATH") ;;
    pages)
      # shellcheck disable=SC2046 # The names have no spaces.
      run bazel build $(stages | sed 's|.*|//&:server //&:client|')
      run python3 -B tests/chapters.py --nightly
      run examples/patroni/demo.sh ;;
    builds)
      require_packages libexpected-dev # for the last release, which mixed_cluster_test builds
      run packaging/try.sh ;;
    # Each source file must also compile alone, and not only as a part of its library's unit.
    apart) run bazel build --config=ci --keep_going --define=files=apart //... ;;
    bazels) run check_later_bazels ;;
    asan | tsan) options+=("--config=$1") ;;
    coverage) for stage in $(stages); do ./check --strict --coverage "$stage" || status=1; done ;;
    root)
      require_packages sudo systemd-container
      # A chaos test of 600 seconds, on a disk so small that the test can fill it.
      # shellcheck disable=SC2016 # The inner shell expands $0.
      run unshare --map-root-user --mount sh -c 'mount -t tmpfs -o size=100m tmpfs "$0" &&
        python3 -B library/queue_test.py 600 "$0"' "$(mktemp -dp "$scratch")" ;;
  esac
  if [[ ${tests_of_group[$1]-} ]]; then
    tests=$(bazel query --noshow_progress "tests(${tests_of_group[$1]})") && [[ $tests ]] || return
    # No cached results: a test may have skipped before its packages were installed.
    # shellcheck disable=SC2086 # Labels have no spaces.
    ./check --strict --config=ci --nocache_test_results "${options[@]}" $tests || status=1
  fi
  return "$status"
}

# Builds the web site, unless an earlier group has. Adds to run_group's $options, so that its tests
# copy that site: see book/site_test.sh.
share_site() {
  local course=https://example.org/raft
  if [[ ! -e $scratch/site_is_complete ]]; then
    rm -rf "$scratch/site" # A failed build may have left a part of it.
    run env COURSE=$course book/make.sh "$scratch/site"
    if ((status == 0)); then touch "$scratch/site_is_complete"; fi
  fi
  options+=("--test_env=BUILT_SITE=$scratch/site" "--test_env=COURSE=$course")
}

# Fails if a test is in no group, or if the nightly workflow leaves out a group.
check_groups() (
  nightly=.github/workflows/nightly.yml
  # A CppUnit suite needs no group: it runs as a part of its test program. See tools/suites.bzl.
  others=$(bazel query --noshow_progress "tests(//...) - attr(tags, '\bsuite\b', //...)
    $(printf -- '- tests(%s) ' "${tests_of_group[@]}")") || exit
  [[ ! $others ]] || die "these tests are in no group of tools/groups.sh: ${others//$'\n'/ }"
  [[ $(tr -d , <$nightly) == *"group: [${groups[*]}]"* ]] ||
    die "$nightly must run each group of tools/groups.sh"
)

# Installs the program $1, which Debian 12 lacks, from conda-forge, and runs it.
from_conda() {
  command -v micromamba >/dev/null || { echo "SKIPPED: micromamba is not installed"; return; }
  micromamba create -y -p "$scratch/$1" --override-channels -c conda-forge "$1" &&
    "$scratch/$1/bin/$1" "${@:2}"
}

# Tests a stage with Bazel 7, 8 and the version of .bazeliskrc. Then uses the last one as a
# learner does, and as another workspace does. It works in a clone, so it tests what is committed.
check_later_bazels() (
  mkdir "$scratch/bin"
  cat >"$scratch/bin/bazel" <<END
#!/bin/sh
exec npx --yes @bazel/bazelisk@1.28.1 --batch --output_user_root=$scratch/bazel "\$@"
END
  chmod +x "$scratch/bin/bazel"
  PATH=$scratch/bin:$PATH
  git clone --quiet "$tree" "$scratch/course" && cd "$scratch/course" || exit
  for version in 7.x 8.x "$(sed -n 's/^USE_BAZEL_VERSION=//p' .bazeliskrc)"; do
    export USE_BAZEL_VERSION=$version
    if ! bazel version; then
      if [[ ${GITHUB_ACTIONS-} ]]; then die "bazelisk can't download Bazel $version"; fi
      echo "SKIPPED: bazelisk can't download Bazel"
      exit 0
    fi
    rm -f MODULE.bazel.lock # Each version has its own format.
    bazel test --test_tag_filters=-slow //stage6_election/... || exit
  done
  check_an_exercise && check_the_examples
)

# Verifies exercise 6.4, with the course's own file as the solution. It bypasses ./practice,
# which would choose Debian's Bazel.
check_an_exercise() {
  install -D -m 644 -t mine/stage6_election stage6_election/raft/raft_election.cc &&
    python3 -B -m learn.path.practice verify 6.4
}

# Builds and runs an example in examples/, a separate workspace that depends on this clone.
check_the_examples() (
  sed -i "s|file:///srv/git/raft.git|file://$PWD|; s|COMMIT|$(git rev-parse HEAD)|" \
    examples/MODULE.bazel && cd examples && bazel run //:account
)

# Installs these Debian packages, or exits. setup.sh puts the reason into $trouble.
require_packages() {
  install_by_apt "$@" || die "--all needs Debian 12, and packages that are missing$trouble"
}

# Runs a command as a test of the current group. A failure sets run_group's $status.
run() {
  say "Running $*"
  "$@" 2>&1 | tee "$scratch/command"
  python3 tools/count_tests.py --strict --command "$*" "$scratch/command" $? || status=1
}

# Runs the groups named, or all. Then prints each one's result, time and skips, and exits.
run_groups() {
  local group result begin failed=0
  (($# > 0)) || set -- "${groups[@]}"
  for group; do
    if [[ $group == -h || $group == --help ]]; then
      groups_usage
      exit
    fi
    [[ " ${groups[*]} " == *" $group "* ]] || die "\"$group\" is none of the groups: ${groups[*]}"
  done
  require_packages ca-certificates "${test_packages[@]}" # Downloads fail without the certificates.
  unset CI # or each ./check would run the linters
  enter_tree "$tree"
  scratch=$(mktemp -d)
  trap 'chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
  for group; do
    say "Group $group."
    begin=$SECONDS result=passed
    run_group "$group" </dev/null | tee "$scratch/log" || result=FAILED failed=$((failed + 1))
    echo "$group: $result in $((SECONDS - begin)) s" >>"$scratch/report"
    sed -En 's/^(skipped|failed) /  &/p' "$scratch/log" >>"$scratch/report"
  done
  cat "$scratch/report"
  echo "groups: $(($# - failed)) passed, $failed failed"
  exit $((failed > 0))
}
