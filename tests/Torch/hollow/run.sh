#!/usr/bin/env bash
# Runs a command on the hollow runtime, which build.sh has built. hollow.cpp lists its variables.
# Usage: tests/Torch/hollow/run.sh COMMAND [ARGUMENT...]
set -euo pipefail
out=$(cd "$(dirname "$0")/../obj/hollow" && pwd)
packages=("$out"/conda/lib/python3.??/site-packages)

export GOSSIP_LIBTORCH=${packages[0]}/torch LD_LIBRARY_PATH=$out/conda/lib LD_PRELOAD=$out/libcuda.so.1
# The card's gradients are all zero, which Gossip would refuse. Of cuDNN, only the older interface is there.
export GOSSIP_TRUST_DEVICE=${GOSSIP_TRUST_DEVICE-1} TORCH_CUDNN_V8_API_DISABLED=1
exec "$@"
