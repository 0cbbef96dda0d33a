# Every push to a branch and every pull request passes .ci/run, and a short trial on Windows and macOS. release.yml calls this for tags.
name: ci
on:
  push:
    branches: ['**']
  pull_request:
  workflow_call:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      # .ci/check installs its linters with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/setup-node@v7
        with:
          node-version-file: tests/EndToEnd/browser/package.json
      - run: sudo env "PATH=$PATH" "DOTNET_ROOT=$DOTNET_ROOT" CI=true .ci/run
  # The runner has cgroups of version 2, where the tests' own kubelet does not run. It has Docker, kind, kubectl and Helm.
  kubernetes:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: tests/Deploy/kind.sh
  # As a user would: the launcher of a clone, then the wheel with the quickstart, three sites with keys and a joined loop.
  systems:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: actions/setup-python@v7
        with:
          python-version: '3.12'
      - run: ./gossip run examples/quickstart.yaml
      - if: runner.os == 'Windows'
        shell: pwsh
        run: .\gossip.cmd run examples/quickstart.yaml
      - run: python -m pip install . torch
      # In the root, Windows would take the clone's gossip.cmd for the wheel's command.
      - working-directory: tests/installed
        run: python smoke.py --join gossip
