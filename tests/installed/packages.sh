#!/usr/bin/env bash
# Installs each package for linux-x64 from a folder that deploy/publish.sh has filled, and runs smoke.py on it.
#   tests/installed/packages.sh artifacts
set -euo pipefail
smoke=$(realpath "$(dirname "$0")/smoke.py")
artifacts=$(realpath "$1")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

# Takes the folder of an installation, and its command.
try() {
  echo "== $1"
  notices=$(find "$1" -name THIRD-PARTY-NOTICES.txt -print -quit)
  for named in '^Akka\.Cluster .* Apache-2\.0' '^SkiaSharp .* MIT' '^TorchSharp ' 'Apache License' 'SIL Open Font License'; do
    grep -q "$named" "$notices" || { echo "$1: found no notice like '$named'" >&2; exit 1; }
  done
  python3 "$smoke" "$2"
}

for wheel in "$artifacts"/*-manylinux_*_x86_64.whl; do
  promised=$(sed -E 's/.*manylinux_([0-9]+)_([0-9]+).*/GLIBC_\1.\2/' <<<"$wheel")
  python3 -m venv --system-site-packages "wheel-$promised"
  "wheel-$promised/bin/pip" install -q "$wheel"
  needed=$(find wheel-"$promised"/lib/*/site-packages/gossip_program -name '*.so' -exec readelf -V {} + | grep -o 'GLIBC_[0-9.]*' | sort -V | tail -n 1)
  [ "$needed" = "$promised" ] || { echo "$wheel: found a library that needs $needed, expected $promised" >&2; exit 1; }
  ls wheel-"$promised"/lib/*/site-packages/gossip/py.typed >/dev/null
  try "wheel-$promised" "wheel-$promised/bin/gossip"
done

# A package cache of its own holds no earlier build of this version.
NUGET_PACKAGES=$folder/cache dotnet tool install gossip-optimizer --tool-path tool --source "$artifacts" >/dev/null
try tool tool/gossip

mkdir archive
tar -xzf "$artifacts"/gossip-*-linux-x64.tar.gz -C archive --strip-components 1
try archive archive/gossip

dpkg-deb --extract "$artifacts"/gossip_*_amd64.deb debian
try debian debian/usr/bin/gossip
