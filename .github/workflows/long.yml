# Every week, the tests look for rare faults with new seeds. A failure prints its seed.
name: long
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/setup-node@v7
        with:
          node-version-file: tests/EndToEnd/browser/package.json
      - run: sudo env "PATH=$PATH" "DOTNET_ROOT=$DOTNET_ROOT" CI=true .ci/run --long
