#!/usr/bin/env bash
# What the real libtorch for CUDA does for Gossip on a runtime that computes nothing: a card's memory, the host's cost, and launches.
# Usage: benchmarks/hollow.sh [memory] [host] [sparse]
set -euo pipefail
cd "$(dirname "$0")/.."
tests/Torch/hollow/build.sh
dotnet build src/Cli -c Release --nologo -v q
tests/Torch/obj/hollow/conda/bin/python benchmarks/hollow.py "$(tests/output-of.sh src/Cli)/gossip" "$@"
