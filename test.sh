#!/usr/bin/env bash
# Builds everything and runs the tests; names those that it has skipped, and why, and ends with "N passed, N failed, N skipped".
#   ./test.sh --long          from an empty package cache, with new seeds and everything that finds rare faults
#   ./test.sh --full          as in CI: more real processes, and every row of long tables instead of every third
#   ./test.sh -class '*Name*' other arguments go to the test programs
set -uo pipefail
cd "$(dirname "$0")"
results=$(mktemp -d)
export results
trap 'rm -rf "$results"' EXIT

if [ "${1-}" = --full ]; then
  shift
  export GOSSIP_FULL=1
elif [ "${1-}" = --long ]; then
  shift
  export GOSSIP_LONG=1 NUGET_PACKAGES="$results/packages"
  export GOSSIP_PROPERTY_SEED=${GOSSIP_PROPERTY_SEED:-$RANDOM$RANDOM$RANDOM}
  echo "property tests draw from GOSSIP_PROPERTY_SEED=$GOSSIP_PROPERTY_SEED"
  rm -rf src/*/bin tests/*/bin src/Cli/obj/ahead
fi
dotnet build Gossip.sln -c Release --nologo -v q </dev/null || { echo "0 passed, 1 failed, 0 skipped"; exit 1; }

run() {
  local name=$1 began=$SECONDS; shift
  "tests/$name/bin/Release/net10.0/Gossip.$name.Tests" -noLogo -noColor -trx "$results/$name.trx" "$@" </dev/null >"$results/$name.txt" 2>&1
  local code=$?
  [ "$code" -eq 0 ] || cat "$results/$name.txt"
  # A project that crashed, or failed outside its tests as in a fixture's cleanup, counts as one failure.
  if [ ! -s "$results/$name.trx" ] || { [ "$code" -ne 0 ] && grep -q '<Counters .* failed="0"' "$results/$name.trx"; }; then
    echo "$name ended with code $code" | tee "$results/$name.crash"
  fi
  echo "$name: $((SECONDS - began)) s"
}
export -f run
# three at a time, those first that take longest: some compute while others wait
others=$(ls -d tests/*/*.csproj | cut -d/ -f2 | grep -vxE 'EndToEnd|Cluster|Nodes|Experiments|Conformance')
printf '%s\n' EndToEnd Cluster Nodes Experiments Conformance $others | xargs -P 3 -I{} bash -c 'run "$@"' run {} "$@"

awk -f tests/skips.awk "$results"/*.trx
echo "slowest:"
grep -ho '<UnitTestResult [^>]*' "$results"/*.trx | sed -E 's/.* testName="([^"]*)".* duration="([^"]*)".*/\2 \1/; s/\\&quot;/"/g' | sort -r | head | cut -c4-160
count() { grep -ho "<Counters [^>]*" "$results"/*.trx | grep -o " $1=\"[0-9]*\"" | tr -dc '0-9\n' | awk '{ s += $1 } END { print s + 0 }'; }
passed=$(count passed); failed=$(count failed); broken=$((failed + $(ls "$results" | grep -c 'crash$')))
echo "$passed passed, $broken failed, $(($(count total) - passed - failed)) skipped"
[ "$broken" -eq 0 ]
