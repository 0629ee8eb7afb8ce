# Publishes the course as a web site, by GitHub Pages. To set that up in a new repository:
#
# 1. Push main. tags.yml then pushes each stage's tag.
# 2. Choose "GitHub Actions" as the source of Pages in the repository's settings. Then start this
#    workflow once, under "Actions". From then on, it deploys each push to main.
# 3. In README.md, replace each ../../deployments/github-pages with the site's address. Until then,
#    these links lead to GitHub's page of deployments, which shows the address, but may be hidden
#    from readers who are not signed in. Also put the address into docs/install.md.
on:
  push: {branches: [main]}
  workflow_dispatch: # for the first time, after Pages is switched on
permissions: {contents: read, pages: write, id-token: write}
# GitHub refuses a second deployment at the same time.
concurrency: {group: pages}
jobs:
  book:
    if: github.event.repository.has_pages
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The README's link leads to this environment, which shows the site's address.
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v5
      - uses: actions/configure-pages@v6
        id: pages
      - uses: mamba-org/setup-micromamba@v3
        with: {micromamba-binary-path: /tmp/micromamba}
      - run: >-
          .ci/container -e SITE="${{ steps.pages.outputs.base_url }}"
          -e COURSE="${{ github.server_url }}/${{ github.repository }}"
          debian:12 book/make.sh site
      - uses: actions/upload-pages-artifact@v5
        with: {path: site}
      - uses: actions/deploy-pages@v5
        id: deployment
