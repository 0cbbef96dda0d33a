#!/usr/bin/env bash
# Writes what a release consists of to artifacts/: the packages for NuGet, and for each platform a program and a wheel that need no .NET.
#   deploy/publish.sh              everything
#   deploy/publish.sh linux-x64    the program for this platform alone
#   deploy/publish.sh wheels       the wheels alone, or those of the platforms that follow
set -euo pipefail
cd "$(dirname "$0")/.."
version=$(sed -n 's:.*<Version>\(.*\)</Version>.*:\1:p' Directory.Build.props)
artifacts=$PWD/artifacts
same=(-c Release --nologo -v q -p:ContinuousIntegrationBuild=true -p:CompileAhead=false) # the same bits from every clone
rm -rf "$artifacts"
mkdir -p "$artifacts"

archive() {
  local platform=$1 name=gossip-$version-$1 folder=$artifacts/gossip-$version
  dotnet publish src/Cli "${same[@]}" -r "$platform" --self-contained -p:PublishSingleFile=true -p:EnableSingleFileAnalyzer=false \
    -p:LibtorchLater=true -p:BuildProjectReferences=false -o "$folder"
  rm "$folder"/*.pdb "$folder"/*.xml
  cp LICENSE "$folder"
  case $platform in
    win-*) (cd "$artifacts" && zip -qr "$name.zip" "gossip-$version") ;;
    *) tar -C "$artifacts" --owner=0 --group=0 --sort=name -czf "$artifacts/$name.tar.gz" "gossip-$version" ;;
  esac
  case $platform in linux-*) ! command -v dpkg-deb >/dev/null || debian "${platform#linux-}" "$folder" ;; esac
  rm -rf "$folder"
}

debian() {
  local machine=${1/x64/amd64} root=$artifacts/debian
  mkdir -p "$root/DEBIAN" "$root/usr/bin" "$root/usr/lib" "$root/usr/share/doc/gossip"
  cat "$2/LICENSE" "$2/THIRD-PARTY-NOTICES.txt" >"$root/usr/share/doc/gossip/copyright"
  cp -r "$2" "$root/usr/lib/gossip"
  ln -s ../lib/gossip/gossip "$root/usr/bin/gossip"
  cat >"$root/DEBIAN/control" <<END
Package: gossip
Version: $version
Architecture: $machine
Maintainer: The Gossip authors <maintainers@gossip.invalid>
Depends: libc6 (>= 2.27), libgcc-s1, libstdc++6, libssl3 | libssl3t64
Recommends: ca-certificates
Section: science
Priority: optional
Description: decentralized optimization from one experiment file
 Trains models on data that stay on many machines, without a central server.
END
  dpkg-deb --root-owner-group -Zgzip --build "$root" "$artifacts/gossip_${version}_$machine.deb" >/dev/null
  rm -rf "$root"
}

# A wheel without its program would install, and fail at the first call.
wheels() {
  local platform wheel
  [ $# -gt 0 ] || set -- linux-x64 linux-x64-without-networks linux-arm64 osx-x64 osx-arm64 win-x64
  for platform; do
    GOSSIP_PLATFORM=$platform python3 -m pip wheel -q --no-deps -w "$artifacts" .
  done
  for wheel in "$artifacts"/*.whl; do
    [ "$(python3 -m zipfile -l "$wheel" | grep -cE '^gossip_program/(gossip(\.exe)?|(lib)?coreclr\.(so|dylib|dll)) ')" = 2 ] ||
      { echo "$wheel: found no program with its .NET" >&2; exit 1; }
    [ "$(wc -c <"$wheel")" -le $((100 << 20)) ] || { echo "$wheel: found more than the 100 MiB that PyPI takes" >&2; exit 1; }
  done
}

if [ "${1-}" = wheels ]; then
  wheels "${@:2}"
  set --
elif [ $# -gt 0 ]; then
  dotnet build src/Cli "${same[@]}"
else
  dotnet pack Gossip.sln "${same[@]}" -p:PackageOutputPath="$artifacts"
  dotnet pack templates "${same[@]}" -p:PackageOutputPath="$artifacts"
  set -- linux-x64 linux-arm64 osx-arm64 win-x64
  everything=true
fi
for platform; do archive "$platform"; done
# last, since they build the projects again with other options
[ -z "${everything-}" ] || wheels
(cd "$artifacts" && sha256sum -- * >SHA256SUMS && cat SHA256SUMS)
