name: Weekly

on:
  schedule:
    - cron: "23 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3.1-bookworm
      # Tests wait for killed processes to disappear, which needs an init. Browsers need shared memory.
      options: --init --shm-size 2g
    # .ci/run ends within 90 minutes of its own start.
    timeout-minutes: 110
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 curl make
      - uses: actions/checkout@08c6903cd8c0fde910a37f88322edcfb5dd907a8 # v5.0.0
        with:
          persist-credentials: false
          # The history says which labs changed last.
          fetch-depth: 0
      # In a container, the checkout belongs to another user.
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # .ci/setup gets MongoDB, k6 and the linters with it.
      - name: Install micromamba
        working-directory: /tmp
        run: |
          curl -fsSL -o micromamba.tar.bz2 https://conda.anaconda.org/conda-forge/linux-64/micromamba-2.9.0-0.tar.bz2
          echo '8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd  micromamba.tar.bz2' | sha256sum --check
          tar -xjf micromamba.tar.bz2 -C /usr/local bin/micromamba
      - run: .ci/run
        env:
          # By default, an unchanged commit would get the same tests every week.
          ROTATION: ${{ github.run_number }}
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        if: failure()
        with:
          name: logs
          path: .build/logs
          include-hidden-files: true
