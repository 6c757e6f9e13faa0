name: Published

on:
  release:
    types: [published]

permissions:
  actions: write

jobs:
  # The site links to the latest wheel. This event runs on the release's tag, and only main may deploy to Pages.
  pages:
    runs-on: ubuntu-24.04
    steps:
      - run: gh workflow run pages.yml --ref main
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
