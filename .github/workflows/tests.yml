# Runs the tests and the linters for each push to main, and each pull request.
on:
  push: {branches: [main]}
  pull_request:
permissions: {contents: read}
jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /tmp/micromamba}
      # Some tests make namespaces, which needs the privileges.
      - run: .ci/container --privileged debian:12 .ci/run
