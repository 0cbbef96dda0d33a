#!/usr/bin/env bash
# Kills a pod of a job and of a StatefulSet, and scales both by the commands of deploy/operate.md. It needs no access to the machine,
# so it runs on kind and on the tests' own kubelet. Run it from the repository's root, once the cluster has the image.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# Runs the commands under a heading.
follow() {
  bash -euxo pipefail -c "$(sed -n "/^#* $1\$/,/^\`\`\`\$/p" deploy/operate.md | sed '1,/^```sh/d; $d')"
}

# await_line SELECTOR TEXT: waits until a pod has logged a text, for at most ten minutes.
await_line() {
  local deadline=$((SECONDS + 600))
  until [[ $(kubectl logs -l "$1" --tail=-1 2>&1) == *"$2"* ]]; do
    [ "$SECONDS" -lt "$deadline" ] || { echo "no pod with $1 has logged '$2'" >&2; exit 1; }
    sleep 1
  done
}

# install_and_kill RELEASE MODE SELECTOR: the selected pod has node 3.
install_and_kill() {
  helm install "$1" deploy/helm/gossip --set "mode=$2,replicas=3,image.repository=registry.example/gossip" --set-file "experiment=$work/my.yaml"
  await_line "$3" '8 of 8 nodes'
  kubectl delete pod -l "$3" --grace-period=1
  await_line "$3" 'node 3 resumes from its checkpoint'
  await_line "$3" '8 of 8 nodes'
}

# The job needs at least 40 s, and its time does not count while a pod is missing. So it cannot end before it is scaled.
sed -e 's/^stop:.*/stop: { time: 400 }/; s/^cluster:.*/cluster: { min-time-scale: 0.1, checkpoint-every: 0.5 }/' \
  deploy/helm/gossip/files/experiment.yaml >"$work/my.yaml"
sed -e "s#/opt/gossip#$PWD#; /^runtime:/d; /^cluster:/d" "$work/my.yaml" >"$work/simulated.yaml"
./gossip run "$work/simulated.yaml" --out "$work/simulated"

install_and_kill study job batch.kubernetes.io/job-name=study-gossip,batch.kubernetes.io/job-completion-index=1
follow 'Scale a job'
kubectl rollout status deploy/study-gossip-results
kubectl exec deploy/study-gossip-results -- gossip export --out - | tar -x -C "$work"
python3 - "$work/model.json" "$work/simulated/model.json" <<'END'
import json, math, sys
found, expected = (list(json.load(open(file))["outputs"][0]["coefficients"].values()) for file in sys.argv[1:])
assert math.dist(found, expected) < 1e-3 * math.hypot(*expected), (found, expected)
END

install_and_kill live statefulset statefulset.kubernetes.io/pod-name=live-gossip-1
follow 'Scale a StatefulSet'
for node in {0..7}; do
  await_line "statefulset.kubernetes.io/pod-name=live-gossip-$((node / 4))" "node $node resumes from its checkpoint"
done
await_line statefulset.kubernetes.io/pod-name=live-gossip-0 '8 of 8 nodes'
echo 'the job and the StatefulSet have kept all nodes'
