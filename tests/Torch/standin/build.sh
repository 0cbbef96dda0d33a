#!/usr/bin/env bash
# Builds the stand-in for CUDA into tests/Torch/obj/standin, where the tests of devices find it. Needs g++ and micromamba.
#   torch/    looks like an installation of libtorch for CUDA: name it in GOSSIP_LIBTORCH
#   python/   the same devices for the PyTorch of tests/EndToEnd/obj/python, if that is there: name it in PYTHONPATH
set -euo pipefail
cd "$(dirname "$0")"
root=$(cd ../../.. && pwd)
out=$root/tests/Torch/obj/standin
version=$(sed -n 's/.*<LibtorchVersion>\(.*\)<.*/\1/p' "$root/Directory.Packages.props")

# compile PREFIX FOLDER: against the headers and libraries of a conda environment
compile() {
  [[ $2/libtorch_cuda.so -nt standin.cpp && $2/libtorch_cuda.so -nt streams.h ]] ||
    g++ -std=c++20 -O1 -shared -fPIC -I"$1/include" standin.cpp -o "$2/libtorch_cuda.so" -Wl,-soname,libtorch_cuda.so -L"$1/lib" -ltorch_cpu -lc10
}

[ -e "$out/conda/include/ATen" ] || micromamba create -y -q -p "$out/conda" -c conda-forge "libtorch=$version=cpu_generic*" >/dev/null
mkdir -p "$out/torch/lib"
compile "$out/conda" "$out/torch/lib" &
compiling=$!

# All other libraries are those that the program is built with.
if [ ! -e "$out/torch/lib/libtorch_cpu.so" ]; then
  dotnet restore "$root/src/Torch" -v q
  package=$(dotnet msbuild "$root/src/Torch" -getProperty:LibtorchFolder)
  ln -sf "$package"{libc10.so,libtorch.so,libtorch_cpu.so} "$package"libgomp* "$out/torch/lib/"
fi
echo "$version" >"$out/torch/build-version"

if [ -e "$root/tests/EndToEnd/obj/python/include/ATen" ]; then
  mkdir -p "$out/python"
  compile "$root/tests/EndToEnd/obj/python" "$out/python"
  cp standin.py "$out/python/"
fi
wait "$compiling"
