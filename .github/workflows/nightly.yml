# Runs everything: each group of tools/groups.sh. Also tests one stage on other systems,
# with common/, where the versions of their libraries matter.
# In a public repository, GitHub switches this workflow off after 60 days without activity.
# Switch it on again under "Actions".
on:
  schedule: [{cron: "0 2 * * *"}]
  workflow_dispatch:
permissions: {contents: read}
jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        group: [lint, tests, site, console, firefox, exercises, mutants, seeds, pages, builds, apart, bazels, asan, tsan, coverage, root]
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /tmp/micromamba}
      - run: .ci/container --privileged debian:12 ./check --all ${{ matrix.group }}
  systems:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        include:
          - {runner: ubuntu-24.04-arm, image: "debian:13"} # like the container on Apple Silicon
          - {runner: ubuntu-24.04, image: "debian:13"}
          - {runner: ubuntu-24.04, image: "ubuntu:26.04"}
    steps:
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /tmp/micromamba}
      - run: .ci/container --privileged ${{ matrix.image }} ./check stage6_election common
