#!/usr/bin/env bash
# The first steps of deploy/README.md, kills and scaling, with Docker and the real base images on kind. Run it from the repository's root.
set -euo pipefail
KUBECONFIG=$(mktemp)
export KUBECONFIG
trap 'kubectl logs -l app.kubernetes.io/name=gossip --prefix || true; kind delete cluster --name gossip; rm -f "$KUBECONFIG"' EXIT
kind create cluster --name gossip --wait 5m
kubectl label namespace default pod-security.kubernetes.io/enforce=restricted

# kind takes an image without a registry.
steps=$(awk '/^```sh/ { inside = 1; next } inside && /^```/ { exit } inside' deploy/README.md)
bash -euxo pipefail -c "${steps/docker push/kind load docker-image --name gossip}"
test -s model/model.json
grep -q 'reached an error of at most' model/summary.json
tests/Deploy/kills_and_scaling.sh
