#!/usr/bin/env bash
# What kill -9 does to a cluster of eight real processes: one of them, three of them, and every one in turn, at random moments.
# Prints a line for each trial: who was killed when, how it ended, the squared relative error to the optimum of the nodes left
# and to that of all, and seconds. A good end has an error of 1e-18 or less, which is within 1e-9 of the exact optimum.
# Its code is 0 if all nodes have returned, and 1 otherwise.
# Usage: benchmarks/cluster-faults.sh [trials] [one|three|rolling ...]
set -uo pipefail
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
trials=${1:-3}
cases=("${@:2}")
[ ${#cases[@]} -gt 0 ] || cases=(one three rolling)
limit=600

bin=$(mktemp -d)
dotnet publish "$root/src/Cli" -c Release -r linux-x64 --self-contained false -p:PublishReadyToRun=true -o "$bin" --nologo -v q >&2 || exit 1
gossip="$bin/gossip"
work=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null; rm -rf "$work" "$bin"' EXIT
cat >"$work/faults.yaml" <<YAML
problem: { data: $root/tests/data/linear_n16_s0 }
graph: exponential:16
stop: { error: 1.0e-18 }
record: { every: 5 }
cluster: { min-time-scale: 0.02 }
YAML

value() { grep -o "\"$1\": [^,]*" "$work/out/summary.json" 2>/dev/null | head -1 | cut -d' ' -f2; }
pid_of() { grep -E "^p$1: process [0-9]+ with" "$work/log" | tail -1 | grep -oE '[0-9]+ with' | cut -d' ' -f1; }
running() { kill -0 "$run" 2>/dev/null; }
wait_for() { for _ in $(seq 1 $((10 * limit))); do "$@" && return 0; running || return 1; sleep 0.1; done; return 1; }
begun() { [ -f "$work/out/metrics.csv" ] && [ "$(wc -l <"$work/out/metrics.csv")" -gt 2 ]; }
back() { awk -v p="p$1" 'index($0, p ": process ") == 1 && /again$/ { new = 1; whole = 0 } new && index($0, p ": epoch ") == 1 && /16 of 16 nodes/ { whole = 1 } END { exit !whole }' "$work/log"; }

printf '%-8s %-14s %-8s %-5s %-12s %-12s %-6s %s\n' case killed at code error error_of_all nodes seconds
bad=0
for case in "${cases[@]}"; do
  for trial in $(seq 1 "$trials"); do
    rm -rf "$work/out" "$work/log"
    options=(); [ "$case" = rolling ] && options=(--restart --set stop.error=1e-22) # not to end between two kills
    began=$(date +%s.%N)
    timeout "$limit" "$gossip" cluster "$work/faults.yaml" --processes 8 "${options[@]}" --out "$work/out" >"$work/log" 2>&1 &
    run=$!
    wait_for begun
    moment=$(awk -v r=$RANDOM 'BEGIN { printf "%.2f", r / 32768 * 6 }')
    sleep "$moment"
    case "$case" in
      one) killed=$(shuf -i 0-7 -n 1); kill -9 "$(pid_of "$killed")" ;;
      three) killed=$(shuf -i 0-7 -n 3 | sort | tr '\n' ',' | sed 's/,$//'); kill -9 $(for k in ${killed//,/ }; do pid_of "$k"; done) ;;
      rolling)
        killed=all
        for k in 0 1 2 3 4 5 6 7; do kill -9 "$(pid_of "$k")" 2>/dev/null; wait_for back "$k" || break; done ;;
    esac
    wait "$run"; code=$?
    seconds=$(awk -v a="$began" -v b="$(date +%s.%N)" 'BEGIN { printf "%.0f", b - a }')
    error=$(value relative_squared_distance)
    printf '%-8s %-14s %-8s %-5s %-12.3g %-12.3g %-6s %s\n' "$case" "$killed" "$moment" "$code" "${error:-nan}" \
        "$(value relative_squared_distance_of_all || echo nan)" "$(value nodes_alive)" "$seconds"
    expected=1; [ "$case" = rolling ] && expected=0
    if [ "$code" -ne "$expected" ] || ! awk -v e="${error:-1}" 'BEGIN { exit !(e <= 1e-18) }'; then
      bad=$((bad + 1))
      cp "$work/log" "/tmp/cluster-faults-$case-$trial.log"
    fi
    [ "$case" = rolling ] && break
  done
done
echo "$bad bad ends"
[ "$bad" -eq 0 ]
