# What takes longer than CI may: are the tests good, can others build on it, does it hold under
# new random faults, and does it build with later Bazels? These fetch their rules.
on:
  schedule: [{cron: "0 2 * * *"}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  nightly:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - run: >-
          CI=true ./check //... //tests:mutants //tests:practice //tests:examples
          //tests:seeds //book:scenes_test //book:write_all_test //book:walk_test //tools:conda_test
          //learn/levels:proofs_test
      - run: python3 tests/chapters.py --nightly
      - run: examples/patroni/demo.sh
      - run: |
          mkdir ../disk && sudo mount -t tmpfs -o size=100m,mode=777 tmpfs ../disk
          python3 library/queue_test.py 600 ../disk
  # Each stage is built by clang here, too.
  coverage:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        stage: [stage0_kv, stage1_client, stage2_naive_repl, stage3_log_repl, stage4_cluster_client,
                stage5_rpc, stage6_election, stage7_compaction, stage8_membership]
    # Without the linters and the browser.
    env: {CI: ""}
    steps:
      - uses: actions/checkout@v5
      - run: ./check --coverage ${{ matrix.stage }}
  bazels:
    runs-on: ubuntu-24.04
    strategy: {fail-fast: false, matrix: {bazel: [7.x, 8.x, 9.x]}}
    # As for a learner: CI takes Debian's Bazel.
    env: {CI: "", USE_BAZEL_VERSION: "${{ matrix.bazel }}"}
    steps:
      - uses: actions/checkout@v5
      - run: ./play stage6_election --version
      - run: ./check --quick stage6_election
