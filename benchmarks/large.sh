#!/usr/bin/env bash
# What a large model costs the host of a pod, with a device and without, beside gloo and a bare SslStream.
# Usage: benchmarks/large.sh [--numbers N] [PART ...]     large.py lists the parts
set -euo pipefail
cd "$(dirname "$0")/.."
tests/Torch/hollow/build.sh
dotnet build src/Cli -c Release --nologo -v q
dotnet build benchmarks/Cluster -c Release --nologo -v q
"${PYTHON:-python3}" benchmarks/large.py "$(tests/output-of.sh src/Cli)/gossip" "$@"
