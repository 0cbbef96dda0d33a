# A tag such as v1.0.0 publishes the packages and the programs of its version.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: write
jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: The tag is the version
        run: grep -q "<Version>${GITHUB_REF_NAME#v}</Version>" Directory.Build.props
      - run: .ci/run
      - run: deploy/publish.sh
      - run: dotnet nuget push 'artifacts/*.nupkg' --source nuget.org --api-key "$KEY" --skip-duplicate
        env:
          KEY: ${{ secrets.NUGET_API_KEY }}
      - run: gh release create "$GITHUB_REF_NAME" artifacts/*.tar.gz artifacts/*.zip artifacts/*.deb artifacts/SHA256SUMS --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
