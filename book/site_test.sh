#!/usr/bin/env bash
# The tests of the web site: site_test.sh NAME runs the function NAME. Each test has its own copy
# of the pages. It copies the whole site in $BUILT_SITE, if that is set, which make.sh must have
# built with the same $COURSE. Otherwise it builds them, with the cache of learn/web/builder.py.
set -euo pipefail
# shellcheck source=tools/setup.sh
source "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/../tools/setup.sh"
skip_without "${browser_packages[@]}"
book=$tree/book site=$TEST_TMPDIR/site
export PYTHONPATH=$tree:$tree/tests/console PYTHONDONTWRITEBYTECODE=1
python() { /usr/bin/python3 "$@"; }
copy_site_or() { if [[ ${BUILT_SITE-} ]]; then cp -r "$BUILT_SITE" "$site"; else "$@"; fi; }
# Provides at least the pages that run C++.
programs() { copy_site_or python "$book/programs.py" "$site"; }
whole_site() { copy_site_or "$book/make.sh" "$site"; }

# Tests the cache of the compiler for WebAssembly.
builder_test() {
  python -m learn.web.builder_test
}

# Builds the pages of text, which fails if a link is dead, and opens some in a browser.
make_test() {
  COURSE='' SITE=http://site "$book/make.sh" "$site" --text  # links.py expects this $SITE.
  # walk_test runs the rest.
  python "$book/read_test.py" "$site" -k as_a_file -k the_menu -k a_search_
}

# Tests the live cluster and the quiz. The arguments name tests of live/page_test.py; the default is
# all.
play() {
  cd "$site/live"
  "$tree/learn/console/page_lint_test.sh" {main,controls,../ask/ask,../ask/worker}.js
  mkdir docs && touch favicon.ico docs/plans.html  # The last scene leads to the map.
  cp "$tree/learn/web/kept_test.mjs" . && node --test kept_test.mjs
  for one in stage*.wasm; do STAGE=${one:5:1} node --test "$tree"/tests/console/*_test.mjs; done
  python "$book/live/page_test.py" "${@/#/LivePageTest.test_}"
  python "$book/ask/page_test.py" ..
}

# The quick variant for CI: two stages, and selected tests.
live_test() {
  python "$book/programs.py" "$site" --sample
  play a_newcomer_kills_the_leader_and_learns_why a_choice_is_seen_in_high_contrast \
    a_newcomer_takes_the_majority_away_and_gives_it_back \
    a_visitors_program_outlives_its_leader_and_its_mistakes \
    the_programs_card_explains_a_replay_and_can_start_over \
    each_node_is_seen_on_each_screen_from_the_first_frame_on \
    a_scene_leads_to_the_next_one_and_is_marked_as_played \
    the_front_page_shows_the_code_that_it_offers \
    a_reload_or_back_returns_to_the_front_page_and_its_next \
    each_control_of_speed_says_what_it_slows a_page_that_is_opened_as_a_file_says_what_it_needs
}

# All tests and all scenes of the live cluster, for each stage.
scenes_test() {
  programs
  play
}

# Tests exercise 3.1, from typing to the verdict. To save time, sed lowers the number of the
# simulator's runs from 100 to 1.
write_test() {
  programs
  node --test "$book/write/files_test.mjs"
  sed -i 's/"runs": 100/"runs": 1/g' "$site/write/exercises.json"
  python "$book/write/page_test.py" "$site" 3.1 WritePageTest.test_known_answers FakedTest
}

# Runs all tests of the editor's page, with exercise 6.4.
write_all_test() {
  programs
  python "$book/write/page_test.py" "$site" 6.4 WritePageTest SocketTest RaceTest FakedTest
  sed -i 's/"runs": 100/"runs": 1/g' "$site/write/exercises.json"
  python "$book/write/page_test.py" "$site" 6.4 AttackTest
}

# Checks that each known right or wrong answer to an exercise gets its verdict.
answers_test() {
  # Newer versions of Bazel fail a sharded test unless it touches this file.
  if [[ ${TEST_SHARD_STATUS_FILE-} ]]; then touch "$TEST_SHARD_STATUS_FILE"; fi
  programs
  node "$book/write/prove.mjs" "$site/write"
}

# Tests the hunts' page, and compares its verdicts with those of `./practice hunt`.
hunt_test() {
  programs
  python "$book/hunt/page_test.py" "$site"
  python "$book/hunt/agreement_test.py" "$site"
}

# Tests the playground: its page, its sessions within the chapters, the missions, and nodes that run
# a visitor's solutions to the exercises.
playground_test() {
  whole_site
  "$tree/learn/console/page_lint_test.sh" "$site"/playground/{in_text,mission,watch,worker}.js
  python "$book/live/playground/page_test.py" "$site"
}

# Tests the playground's picture and its links, and the comparison of stages. Also checks them with
# axe-core, which finds obstacles for people with a screen reader, a keyboard or weak eyes.
pictures_test() {
  whole_site
  python "$book/live/playground/picture_test.py" "$site"
  python "$book/live/playground/address_test.py" "$site"
  python "$book/compare_test.py" "$site"
  npm install --prefix "$TEST_TMPDIR" --no-audit --no-fund --loglevel=error axe-core@4.14.2
  AXE=$TEST_TMPDIR/node_modules/axe-core/axe.min.js python "$book/accessibility_test.py" "$site"
}

# Follows the site's "Next" links from the first step to the last.
walk_test() {
  export COURSE=${COURSE:-https://example.org/raft}  # the repository's URL, which the pages show
  whole_site
  python "$book/read_test.py" "$site"
  python "$book/walk_test.py" "$site"
}

# Tests that no page loses a visitor's work, and that a link carries all of it.
kept_test() {
  whole_site
  python "$book/kept_test.py" "$site"
}

"$1"
