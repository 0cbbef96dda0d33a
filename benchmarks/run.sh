#!/usr/bin/env bash
# Prints the engine's figures, each beside its yardstick, measured in turns in one run.
# Usage: benchmarks/run.sh [rounds] [sequential|growth|gradients|exchange|actors|memory|counts|rates|federated|server|online|programs ...]
set -euo pipefail
cd "$(dirname "$0")/.."
dotnet run -c Release --project benchmarks/Engine -- "$@"
