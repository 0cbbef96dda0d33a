#!/usr/bin/env bash
# What a step on a device costs the host, beside a plain TorchSharp loop, on the stand-in for CUDA.
# Usage: benchmarks/host-cost.sh [TURNS]
set -euo pipefail
cd "$(dirname "$0")/.."
tests/Torch/standin/build.sh
dotnet build benchmarks/Torch -c Release --nologo -v q

# CUDA's allocator keeps its memory, so the stand-in's must not return it to the system. No compiler may run in the background.
export MALLOC_ARENA_MAX=1 MALLOC_MMAP_MAX_=0 MALLOC_TRIM_THRESHOLD_=8000000000 DOTNET_TieredCompilation=0
GOSSIP_LIBTORCH=tests/Torch/obj/standin/torch "$(tests/output-of.sh benchmarks/Torch)/Gossip.Benchmarks.Torch" host "$@"
