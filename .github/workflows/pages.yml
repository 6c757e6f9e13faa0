name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A deployment that has started is allowed to finish.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  # It fails at once if Pages is switched off.
  addresses:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: read
    outputs:
      site: ${{ steps.pages.outputs.base_url }}
      wheel: ${{ steps.release.outputs.wheel }}
    steps:
      - uses: actions/configure-pages@45bfe0192ca1faeb007ade9deae92b16b8254a0d # v6.0.0
        id: pages
      # Without a published release, the site explains how to build from source.
      - run: |
          wheel=$(gh release view --json assets --jq 'first(.assets[].url | select(endswith(".whl")))') || wheel=
          echo "wheel=$wheel" >>"$GITHUB_OUTPUT"
        id: release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  build:
    needs: addresses
    runs-on: ubuntu-24.04
    container: swift:6.3.1-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # In a container, the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: apt-get update && apt-get install -y --no-install-recommends make python3
      - run: make site
        env:
          SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}
          SITE_URL: ${{ needs.addresses.outputs.site }}
          WHEEL_URL: ${{ needs.addresses.outputs.wheel }}
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          path: .build/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        id: deployment
