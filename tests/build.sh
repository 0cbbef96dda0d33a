#!/usr/bin/env bash
# Builds the solution for the tests, with analyzers, benchmarks and machine code.
#   tests/build.sh --quick   builds only the tests and the product, with the options of ./gossip, so that each reuses the other's work
set -euo pipefail
cd "$(dirname "$0")/.."

arguments=(Gossip.sln)
if [ "${1-}" = --quick ]; then
  arguments=(tests/Tests.slnf -p:RunAnalyzers=false)
  # Machine code stays once an earlier build has added it.
  [ -d src/Cli/obj/ahead ] || arguments+=(-p:CompileAhead=false)
  rm -f src/Cli/obj/analyzed
else
  # ./gossip then builds with the same options.
  mkdir -p src/Cli/obj
  touch src/Cli/obj/analyzed
fi

# The compilers are .NET programs, which are faster without profiling and with fewer collections.
export DOTNET_TieredPGO=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x8000000
dotnet build "${arguments[@]}" -c Release --nologo -v q </dev/null
