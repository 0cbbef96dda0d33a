#!/usr/bin/env bash
# Builds everything and runs the tests; names those that it has skipped, and why, and ends with "N passed, N failed, N skipped".
#   ./test.sh --long          from an empty package cache, with new seeds and everything that finds rare faults
#   ./test.sh --long PART     one part of that, with the usual cache: cluster, commands, experiments, kubernetes, methods or networks
#   ./test.sh --full          as in CI: more real processes, and every row of long tables instead of a third
#   ./test.sh -class '*Name*' other arguments go to the test programs
set -uo pipefail
cd "$(dirname "$0")"
results=$(mktemp -d)
export results
trap 'rm -rf "$results"' EXIT

projects_except() { ls -d tests/*/*.csproj | cut -d/ -f2 | grep -vxE "$1"; }
# three at a time, those first that take longest: some compute while others wait
slowest="Cluster EndToEnd Deploy Nodes Experiments Conformance"
projects="$slowest $(projects_except "${slowest// /|}")"
at_once=3

if [ "${1-}" = --full ]; then
  shift
  export GOSSIP_FULL=1
elif [ "${1-}" = --long ]; then
  shift
  case ${1-} in
    "" | -*) export NUGET_PACKAGES="$results/packages"; rm -rf src/*/bin tests/*/bin src/Cli/obj/ahead ;;
    cluster) projects="Nodes Cluster" at_once=1; shift ;;
    commands) projects="EndToEnd Dashboard"; shift ;;
    experiments) projects="Experiments Conformance Papers"; shift ;;
    kubernetes) projects=Deploy; shift ;;
    networks) projects=Torch; shift ;;
    methods) projects=$(projects_except 'Nodes|Cluster|EndToEnd|Dashboard|Experiments|Conformance|Papers|Deploy|Torch'); shift ;;
    *) echo "./test.sh --long: found '$1', expected cluster, commands, experiments, kubernetes, methods or networks" >&2; exit 2 ;;
  esac
  export GOSSIP_LONG=1
  export GOSSIP_PROPERTY_SEED=${GOSSIP_PROPERTY_SEED:-$RANDOM$RANDOM$RANDOM}
  echo "property tests draw from GOSSIP_PROPERTY_SEED=$GOSSIP_PROPERTY_SEED"
fi
dotnet build Gossip.sln -c Release --nologo -v q </dev/null || { echo "0 passed, 1 failed, 0 skipped"; exit 1; }

# Runs a project, such as Core, or half of its classes, such as Cluster.1.
run() {
  local name=$1 project=${1%.*} began=$SECONDS; shift
  local program=tests/$project/bin/Release/net10.0/Gossip.$project.Tests
  if [ "$name" != "$project" ]; then
    # The second half is all that the first leaves out, so no test is lost.
    local class filter=-class
    [ "$name" = "$project.1" ] || filter=-class-
    while read -r class; do set -- "$@" "$filter" "$class"; done <"$results/$project.half"
  fi
  "$program" -noLogo -noColor -trx "$results/$name.trx" "$@" </dev/null >"$results/$name.txt" 2>&1
  local code=$?
  [ "$code" -eq 0 ] || cat "$results/$name.txt"
  # A project that crashed, or failed outside its tests as in a fixture's cleanup, counts as one failure.
  if [ ! -s "$results/$name.trx" ] || { [ "$code" -ne 0 ] && grep -q '<Counters .* failed="0"' "$results/$name.trx"; }; then
    echo "$name ended with code $code" | tee "$results/$name.crash"
  fi
  echo "$name: $((SECONDS - began)) s"
}
export -f run

# Cluster and most of EndToEnd run one test at a time, so each gets two processes. Long runs, which compare with real clocks, keep one.
queue=()
for project in $projects; do
  if [[ $project =~ ^(Cluster|EndToEnd)$ && $# -eq 0 && -z ${GOSSIP_LONG-} ]]; then
    "tests/$project/bin/Release/net10.0/Gossip.$project.Tests" -noLogo -noColor -list classes </dev/null |
      grep '^Gossip\.' | LC_ALL=C sort | awk 'NR % 2' >"$results/$project.half"
  fi
  if [ -s "$results/$project.half" ]; then queue+=("$project.1" "$project.2"); else queue+=("$project"); fi
done
printf '%s\n' "${queue[@]}" | xargs -P "$at_once" -I{} bash -c 'run "$@"' run {} "$@"

awk -f tests/skips.awk "$results"/*.trx
echo "slowest:"
grep -ho '<UnitTestResult [^>]*' "$results"/*.trx | sed -E 's/.* testName="([^"]*)".* duration="([^"]*)".*/\2 \1/; s/\\&quot;/"/g' | sort -r | head | cut -c4-160
count() { grep -ho "<Counters [^>]*" "$results"/*.trx | grep -o " $1=\"[0-9]*\"" | tr -dc '0-9\n' | awk '{ s += $1 } END { print s + 0 }'; }
passed=$(count passed); failed=$(count failed); broken=$((failed + $(ls "$results" | grep -c 'crash$')))
echo "$passed passed, $broken failed, $(($(count total) - passed - failed)) skipped"
[ "$broken" -eq 0 ]
