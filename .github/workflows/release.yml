# Builds the packages, the programs, the wheels, the images and the chart on each push to main.
# A tag such as v1.0.0 publishes them, but only when all are built and the tests have passed.
name: release
on:
  push:
    branches: [main]
    tags: ['v*']
permissions:
  contents: read
jobs:
  test:
    if: github.ref_type == 'tag'
    uses: ./.github/workflows/ci.yml

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      - name: The tag is the version
        if: github.ref_type == 'tag'
        run: |
          grep -q "<Version>${GITHUB_REF_NAME#v}</Version>" Directory.Build.props
          grep -q "^appVersion: \"${GITHUB_REF_NAME#v}\"" deploy/helm/gossip/Chart.yaml
          grep -q "^version: ${GITHUB_REF_NAME#v}$" deploy/helm/gossip/Chart.yaml
      - run: deploy/publish.sh
      - run: tests/installed/packages.sh artifacts
      - name: Every name is free or ours
        if: github.ref_type == 'tag'
        run: python3 deploy/check_names.py artifacts "$NUGET_USER" "$GITHUB_REPOSITORY"
        env:
          NUGET_USER: ${{ vars.NUGET_USER }}
      - name: The chart names the published images
        run: |
          sed -i "s|^  repository: gossip$|  repository: ghcr.io/${GITHUB_REPOSITORY,,}|" deploy/helm/gossip/values.yaml
          helm package deploy/helm/gossip --destination artifacts
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: artifacts
          if-no-files-found: error

  images:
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
          - { suffix: '-cpu', target: final, torch: cpu, platforms: linux/amd64 }
          - { suffix: '-cuda', target: final, torch: cuda, platforms: linux/amd64 }
    steps:
      - name: Make room for PyTorch, which the build holds twice
        if: matrix.torch == 'cuda'
        run: sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/hostedtoolcache
      - uses: actions/checkout@v7
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        if: github.ref_type == 'tag'
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      # For a tag, the image waits in the registry without a name.
      - run: |
          docker buildx build -f deploy/Dockerfile --platform '${{ matrix.platforms }}' \
            --target '${{ matrix.target }}' --build-arg 'TORCH=${{ matrix.torch }}' --metadata-file built.json \
            --output "type=image,name=ghcr.io/${GITHUB_REPOSITORY,,},push-by-digest=true,push=${{ github.ref_type == 'tag' }}" .
          jq -er '."containerimage.digest"' built.json >'digest${{ matrix.suffix }}'
      - uses: actions/upload-artifact@v7
        with:
          name: digest${{ matrix.suffix }}
          path: digest${{ matrix.suffix }}

  # PyPI and NuGet come last, since they cannot be undone. Each step may run again.
  publish:
    if: github.ref_type == 'tag'
    needs: [test, packages, images]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write
    steps:
      # First, so that nothing is published unless NuGet trusts this workflow. Its key lasts an hour.
      - uses: NuGet/login@v1
        id: nuget
        with:
          user: ${{ vars.NUGET_USER }}
      - uses: actions/download-artifact@v8
        with:
          pattern: '{packages,digest*}'
          merge-multiple: true
      - uses: azure/setup-helm@v5
        with:
          version: v4.2.0
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          for file in digest*; do docker buildx imagetools create -t "$image:${GITHUB_REF_NAME#v}${file#digest}" "$image@$(cat "$file")"; done
          helm push gossip-*.tgz "oci://ghcr.io/${GITHUB_REPOSITORY_OWNER,,}/charts"
      - run: |
          gh release view "$GITHUB_REF_NAME" || gh release create "$GITHUB_REF_NAME" --generate-notes
          gh release upload "$GITHUB_REF_NAME" --clobber ./*.tar.gz ./*.zip ./*.deb ./*.whl SHA256SUMS
          mkdir dist
          mv ./*.whl dist
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      # PyPI has to know this workflow as a trusted publisher of gossip-optimizer.
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          skip-existing: true
      # The tool's own package names those of the platforms, so it follows them.
      - run: for package in Gossip.*.nupkg gossip-optimizer.[!0-9]*.nupkg gossip-optimizer.[0-9]*.nupkg; do dotnet nuget push "$package" --source nuget.org --api-key "$KEY" --skip-duplicate; done
        env:
          KEY: ${{ steps.nuget.outputs.NUGET_API_KEY }}
