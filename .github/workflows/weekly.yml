name: Weekly

on:
  schedule:
    - cron: "23 3 * * 1"
  workflow_dispatch:
  # A release waits for these jobs.
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    # GitHub ends a job after six hours, so the suites are split. Each job makes its own build.
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: browser
            suites: browser
          - name: labs
            suites: labs swarms authoring editors exercise_blocks puzzle_labs
          - name: compatibility
            suites: conformance lab_claims hosts wire
          - name: classes
            suites: release lti stores servers durability package wheel first_use
          - name: builds
            suites: plain-build quick-swift quick-end-to-end quick-labs-lint
          - name: code
            suites: swift manual tooling swift-format ruff mypy bundle shellcheck oxlint biome
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3.1-bookworm
      # Tests wait for killed processes to disappear, which needs an init. Browsers need shared memory.
      # The tests of packages and drivers are skipped unless they can create mount and network namespaces.
      options: --init --shm-size 2g --privileged
    timeout-minutes: 360
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 curl make
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
      # In a container, the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # .ci/setup gets MongoDB, k6 and the linters with it.
      - name: Install micromamba
        working-directory: /tmp
        run: |
          curl -fsSL -o micromamba.tar.bz2 https://conda.anaconda.org/conda-forge/linux-64/micromamba-2.9.0-0.tar.bz2
          echo '8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd  micromamba.tar.bz2' | sha256sum --check
          tar -xjf micromamba.tar.bz2 -C /usr/local bin/micromamba
      - run: make test-all SUITES='${{ matrix.suites }}'
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: logs-${{ matrix.name }}
          path: .build/logs
          include-hidden-files: true
