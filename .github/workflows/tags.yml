# Publishes each stage's git tag, see docs/stages.md. A push to main creates the tags that are
# missing. Only a release moves them, because a moved tag makes `git pull --tags` fail.
on:
  push: {branches: [main], tags: ["v*"]}
  workflow_dispatch:
permissions: {contents: write}
concurrency: {group: "tags-${{ github.ref_type }}"}
jobs:
  tags:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      # The newest main, also in a late run: GitHub refuses this token a commit whose
      # workflows differ from those of every branch.
      - uses: actions/checkout@v5
        with: {ref: main}
      - run: python3 tools/stages.py tags --force
      # Published tags replace the new ones, so the next step pushes only those that are missing.
      - if: github.ref_type != 'tag'
        run: git fetch --force origin 'refs/tags/stage*:refs/tags/stage*'
      - run: git push --atomic --force origin 'refs/tags/stage*'
