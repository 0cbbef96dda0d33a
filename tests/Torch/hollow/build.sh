#!/usr/bin/env bash
# Builds the hollow runtime into tests/Torch/obj/hollow, beside conda's PyTorch for CUDA. That is a download of 4 GB. Needs g++ and micromamba.
set -euo pipefail
cd "$(dirname "$0")"
root=$(cd ../../.. && pwd)
out=$root/tests/Torch/obj/hollow
version=$(sed -n 's/.*<LibtorchVersion>\(.*\)<.*/\1/p' "$root/Directory.Packages.props")
headers=$out/headers/targets/x86_64-linux/include

# The solver would refuse packages for CUDA on a machine without a driver.
[ -e "$out/conda/lib/libtorch_cuda.so" ] ||
  CONDA_OVERRIDE_CUDA=12.9 micromamba create -y -q -p "$out/conda" -c conda-forge "pytorch=$version=cuda129*" >/dev/null
[ -e "$headers/cuda_runtime_api.h" ] ||
  micromamba create -y -q -p "$out/headers" -c conda-forge --no-deps cuda-cudart-dev_linux-64=12.9 cuda-crt-dev_linux-64=12.9 >/dev/null

# Under the driver's name, it also answers those who load the driver themselves.
[ "$out/libcuda.so.1" -nt hollow.cpp ] ||
  g++ -std=c++17 -O1 -shared -fPIC -I"$headers" hollow.cpp -o "$out/libcuda.so.1" -Wl,-soname,libcuda.so.1
