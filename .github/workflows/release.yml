# A tag such as v1.0.0 publishes the packages, the programs, the wheels, the images and the chart of its version.
name: release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-dotnet@v4
        with:
          global-json-file: global.json
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: The tag is the version
        run: |
          grep -q "<Version>${GITHUB_REF_NAME#v}</Version>" Directory.Build.props
          grep -q "^appVersion: \"${GITHUB_REF_NAME#v}\"" deploy/helm/gossip/Chart.yaml
      - run: .ci/run
      # The tests of the Kubernetes cluster need root, so .ci/run has skipped them.
      - run: sudo env "PATH=$PATH" "DOTNET_ROOT=$DOTNET_ROOT" GOSSIP_FULL=1 tests/Deploy/bin/Release/net10.0/Gossip.Deploy.Tests
      - run: deploy/publish.sh
      - uses: actions/upload-artifact@v4
        with:
          name: wheels
          path: artifacts/*.whl
          if-no-files-found: error
      - run: dotnet nuget push 'artifacts/*.nupkg' --source nuget.org --api-key "$KEY" --skip-duplicate
        env:
          KEY: ${{ secrets.NUGET_API_KEY }}
      - run: gh release create "$GITHUB_REF_NAME" artifacts/*.tar.gz artifacts/*.zip artifacts/*.deb artifacts/*.whl artifacts/SHA256SUMS --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}

  # PyPI has to know this workflow as a trusted publisher of gossip-optimizer.
  wheels:
    needs: publish
    runs-on: ubuntu-24.04
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: wheels
          path: dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  images:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    permissions:
      contents: read
      packages: write
    strategy:
      fail-fast: false
      matrix:
        include:
          - { suffix: '', target: final, torch: none, platforms: 'linux/amd64,linux/arm64' }
          - { suffix: '-python', target: python, torch: none, platforms: 'linux/amd64,linux/arm64' }
          - { suffix: '-cuda', target: final, torch: cuda, platforms: linux/amd64 }
    steps:
      - uses: actions/checkout@v4
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - run: >-
          docker buildx build --push -f deploy/Dockerfile --platform '${{ matrix.platforms }}'
          --target '${{ matrix.target }}' --build-arg 'TORCH=${{ matrix.torch }}'
          -t "ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}${{ matrix.suffix }}" .

  chart:
    needs: images
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
      - uses: azure/setup-helm@v4
        with:
          version: v4.2.0
      - name: The published chart names the published images
        run: |
          sed -i "s|^  repository: gossip$|  repository: ghcr.io/${GITHUB_REPOSITORY,,}|" deploy/helm/gossip/values.yaml
          helm package deploy/helm/gossip --version "${GITHUB_REF_NAME#v}"
      - run: |
          helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          helm push gossip-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
        env:
          TOKEN: ${{ github.token }}
