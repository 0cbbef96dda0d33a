#!/usr/bin/env bash
# Builds the solution for the tests. The compilers are .NET programs, which are faster without profiling and with fewer collections.
set -euo pipefail
cd "$(dirname "$0")/.."
export DOTNET_TieredPGO=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x8000000
dotnet build Gossip.sln -c Release --nologo -v q </dev/null
