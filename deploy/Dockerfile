# syntax=docker/dockerfile:1
# The images of Gossip for amd64 and arm64, from the repository's root:
#   docker build -f deploy/Dockerfile -t gossip:0.9.0 .
#   docker build -f deploy/Dockerfile -t gossip:0.9.0-python --target python .
#   docker build -f deploy/Dockerfile -t gossip:0.9.0-cpu --build-arg TORCH=cpu .
#   docker build -f deploy/Dockerfile -t gossip:0.9.0-cuda --build-arg TORCH=cuda .
# TORCH: none (small; no neural networks), or for amd64 cpu (0.5 GB more) or cuda.
# The tags of .NET name one patch. The runtime stands in src/Cli/Gossip.Cli.csproj too.
ARG SDK=mcr.microsoft.com/dotnet/sdk:11.0.100-resolute
ARG RUNTIME=mcr.microsoft.com/dotnet/aspnet:11.0.0-resolute-chiseled
ARG PYTHON=python:3.12-slim-bookworm
ARG TORCH=none

# The SDK runs on the builder's processor, and compiles for the image's.
FROM --platform=$BUILDPLATFORM ${SDK} AS sources
WORKDIR /source
COPY .editorconfig global.json Directory.Build.props Directory.Build.targets Directory.Packages.props ./
COPY src/ src/
COPY examples/ examples/
COPY python/ python/

FROM sources AS build
ARG TARGETARCH TORCH
RUN case "$TORCH" in cuda) torch=LibtorchLater=true ;; *) torch=TorchBackend=$TORCH ;; esac \
    && dotnet publish src/Cli -c Release -r "linux-$(echo "$TARGETARCH" | sed s/amd64/x64/)" --self-contained false \
       "-p:$torch" -p:DebugType=none -p:GenerateDocumentationFile=false -o /app

FROM sources AS wheel
RUN apt-get update && apt-get install -y --no-install-recommends python3-pip
COPY pyproject.toml README.md LICENSE ./
COPY deploy/wheel_hook.py deploy/
ARG TARGETARCH
RUN GOSSIP_PLATFORM="linux-$(echo "$TARGETARCH" | sed s/amd64/x64/)" pip wheel --no-deps -w /wheel .

# Python with the package, whose wheel carries the program. Users build on this one.
FROM ${PYTHON} AS python
RUN --mount=from=wheel,source=/wheel,target=/wheel pip install --no-cache-dir /wheel/*.whl \
    && useradd --uid 1654 --user-group --no-create-home --home-dir /tmp gossip \
    && install -d -o gossip -g gossip /var/lib/gossip /out
ENV PYTHONUNBUFFERED=1 \
    PIP_NO_CACHE_DIR=1 \
    DOTNET_EnableDiagnostics=0 \
    LD_LIBRARY_PATH=/usr/local/nvidia/lib64:/usr/local/nvidia/lib:/usr/lib64 \
    NVIDIA_DRIVER_CAPABILITIES=compute,utility
# No USER, so that a Dockerfile on top can install packages; the chart runs it as 1654.
WORKDIR /var/lib/gossip
EXPOSE 4053 8080
CMD ["gossip", "--help"]

FROM ${RUNTIME} AS torch-none
COPY --from=build /app /opt/gossip
ENV PATH=/opt/gossip:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin \
    HOME=/tmp \
    DOTNET_EnableDiagnostics=0 \
    NVIDIA_DRIVER_CAPABILITIES=compute,utility
# /tmp and the checkpoints' folder are all that is written to
VOLUME ["/tmp", "/var/lib/gossip"]
WORKDIR /var/lib/gossip
USER 1654:1654
EXPOSE 4053 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["gossip"]
CMD ["--help"]

FROM torch-none AS torch-cpu

# PyPI's PyTorch is the build for CUDA, and brings NVIDIA's libraries. They run without Python.
FROM ${PYTHON} AS pytorch
RUN pip install --no-cache-dir --target /opt/pytorch torch==2.10.0

FROM torch-none AS torch-cuda
COPY --from=pytorch /opt/pytorch /opt/pytorch
# cuDNN needs zlib, which the base image lacks. GKE mounts the driver in /usr/local/nvidia.
COPY --from=pytorch /usr/lib/x86_64-linux-gnu/libz.so.1 /usr/lib/x86_64-linux-gnu/
ENV GOSSIP_LIBTORCH=/opt/pytorch/torch \
    LD_LIBRARY_PATH=/usr/local/nvidia/lib64:/usr/local/nvidia/lib:/usr/lib64

# buildah looks for the stages that it needs before it knows the default of TORCH.
FROM torch-${TORCH:-none} AS final
