#!/usr/bin/env bash
# Builds and runs the tests; names those that it has skipped, and why, and ends with "N passed, N failed, N skipped".
# After a failure, its last lines name the failed tests, and a folder below TestResults that keeps what all tests said.
#   ./test.sh                 the quick tests, which tests/quick-tests chooses, without analyzers
#   ./test.sh --full          as in CI: analyzers, and all tests but the repetitions that tests/long-tests names
#   ./test.sh --long          from an empty package cache, with new seeds and everything that finds rare faults
#   ./test.sh --long PART     one part of that, with the usual cache; tests/long-parts lists them
#   ./test.sh -class '*Name*' other arguments go to the test programs, and choose among all tests
set -uo pipefail
cd "$(dirname "$0")"
results=$(mktemp -d)
export results
trap 'rm -rf "$results"' EXIT

# Those that run one test at a time begin first, and then those that take longest. So the short ones fill all cores at the end.
slowest="Cluster EndToEnd Torch Experiments Deploy Nodes Papers Conformance"
projects="$slowest $(ls -d tests/*/*.csproj | cut -d/ -f2 | grep -vxE "${slowest// /|}")"
parts=
suite=quick

if [ "${1-}" = --full ]; then
  shift
  suite=full
  export GOSSIP_FULL=1
elif [ "${1-}" = --long ]; then
  shift
  suite=long
  parts=$(awk '!/^#/ && !seen[$1]++ { print $1 }' tests/long-parts | xargs)
  if [[ ${1:--} = -* ]]; then
    export NUGET_PACKAGES="$results/packages"
    rm -rf src/*/bin tests/*/bin src/Cli/obj/ahead
  elif [[ " $parts " = *" $1 "* ]]; then
    parts=$1 projects=$(awk -v part="$1" '$1 == part && !seen[$2]++ { print $2 }' tests/long-parts)
    shift
  else
    echo "./test.sh --long: found '$1', expected one of ${parts// /, }" >&2
    exit 2
  fi
  export GOSSIP_IMAGE=${GOSSIP_IMAGE:-$results/image.tar}
  export GOSSIP_LONG=1
  export GOSSIP_PROPERTY_SEED=${GOSSIP_PROPERTY_SEED:-$RANDOM$RANDOM$RANDOM}
  echo "property tests draw from GOSSIP_PROPERTY_SEED=$GOSSIP_PROPERTY_SEED"
fi
tests/build.sh "--$suite" || { echo "0 passed, 1 failed, 0 skipped"; exit 1; }
echo "build: $SECONDS s"

# Hundreds of short processes share the cores. Their threads need not spin, and their compiled code need not be mapped twice.
export DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 DOTNET_EnableWriteXorExecute=0 DOTNET_TieredPGO=0 OMP_WAIT_POLICY=passive OPENBLAS_NUM_THREADS=1
# Compiling a method again pays only after many calls. The number is hexadecimal.
export DOTNET_TC_CallCountThreshold=4000

# Adds up lines of user and system seconds, whose decimal mark depends on the locale.
cpu_seconds() { tr , . | LC_ALL=C awk '{ sum += $1 + $2 } END { printf "%.0f CPU seconds", sum }'; }

program_of() { echo "$(tests/output-of.sh "tests/$1")/Gossip.$1.Tests"; }

# run NAME FILTER...: runs a project, such as Core, or one of its processes, such as Cluster.1.
run() {
  local name=$1 project=${1%.*} began=$SECONDS TIMEFORMAT='%1U %1S'; shift
  { time "$(program_of "$project")" -noLogo -noColor -result-trx "$results/$name.trx" "$@" </dev/null >"$results/$name.txt" 2>&1; } \
    2>"$results/$name.cpu"
  local code=$?
  [ "$code" -eq 0 ] || cat "$results/$name.txt"
  # A project that crashed, or failed outside its tests as in a fixture's cleanup, counts as one failure.
  if [ ! -s "$results/$name.trx" ] || { [ "$code" -ne 0 ] && grep -q '<Counters .* failed="0"' "$results/$name.trx"; }; then
    echo "$name ended with code $code" | tee "$results/$name.crash"
  fi
  echo "$name: $((SECONDS - began)) s, $(tail -n1 "$results/$name.cpu" | cpu_seconds)"
}
export -f run program_of cpu_seconds

# Takes the arguments of run, a line for each process.
run_all() { xargs -P 4 -L 1 bash -c 'run "$@"' run; }

# A project that names its quick tests also runs the test of these names, which is in Gossip.Tests.
list_quick_processes() {
  for project in $projects; do
    awk -v project="$project" '
      $1 == project { filters = filters " " ($2 == "+" ? "-method" : "-method-") " Gossip." project ".Tests." $3 "*" }
      END { print project filters (filters ~ / -method / ? " -method Gossip.Tests.*" : "") }' tests/quick-tests
  done
}

# Cluster and most of EndToEnd run one test at a time, so each gets two processes. The second runs all that the first leaves out.
list_full_processes() {
  for project in $projects; do
    half=
    left_out=$(awk -v project="$project" '$1 == project { printf " -method- Gossip.%s.Tests.%s*", $1, $2 }' tests/long-tests)
    if [[ $project =~ ^(Cluster|EndToEnd)$ ]]; then
      half=$("$(program_of "$project")" -noLogo -noColor -list classes </dev/null |
        grep '^Gossip\.' | LC_ALL=C sort | awk 'NR % 2 { printf " -class %s", $0 }')
    fi
    if [ -n "$half" ]; then
      printf '%s\n' "$project.1$half$left_out" "$project.2${half// -class / -class- }$left_out"
    else
      echo "$project$left_out"
    fi
  done
}

list_processes_of_part() {
  awk -v part="$1" '
    function filters(option,  k, all) { for (k = 3; k <= NF; k++) all = all " " option " Gossip." $2 ".Tests." $k "*"; return all }
    /^#/ { next }
    NR == FNR { rest[$2] = rest[$2] filters("-method-"); next }
    $1 == part { print $2 "." FNR (NF > 2 ? filters("-method") : rest[$2]) }' tests/long-parts tests/long-parts
}

# Prints "duration name" for each test with an outcome, which is a pattern.
tests_with() {
  grep -ho '<UnitTestResult [^>]*' "$results"/*.trx | grep " outcome=\"$1\"" |
    sed -E 's/.* testName="([^"]*)".* duration="([^"]*)".*/\2 \1/; s/\\&quot;/"/g'
}

keep_failures() {
  local kept
  mkdir -p TestResults
  kept=$(mktemp -d "TestResults/$(date +%F-%H%M)-XXX")
  find "$results" -maxdepth 1 \( -name '*.trx' -o -name '*.txt' \) -exec cp {} "$kept" \;
  echo "failed, with the results in $kept:"
  { tests_with Failed | cut -d' ' -f2- | sort; find "$results" -maxdepth 1 -name '*.crash' -exec cat {} +; } | sed 's/^/  /' | cut -c1-200
}

if [ $# -gt 0 ]; then
  printf '%s\n' $projects | xargs -P 4 -I{} bash -c 'run "$@"' run {} "$@"
elif [ "$suite" = quick ]; then
  list_quick_processes | run_all
elif [ "$suite" = full ]; then
  list_full_processes | run_all
else
  for part in $parts; do
    began=$SECONDS
    list_processes_of_part "$part" | run_all
    echo "part $part: $((SECONDS - began)) s"
  done
fi

awk -f tests/skips.awk "$results"/*.trx
echo "slowest:"
tests_with '[A-Za-z]*' | sort -r | head | cut -c4-160
count() { grep -ho "<Counters [^>]*" "$results"/*.trx | grep -o " $1=\"[0-9]*\"" | tr -dc '0-9\n' | awk '{ s += $1 } END { print s + 0 }'; }
passed=$(count passed); failed=$(count failed); broken=$((failed + $(ls "$results" | grep -c 'crash$')))
echo "in all: $SECONDS s; the tests took $(tail -qn1 "$results"/*.cpu | cpu_seconds)"
if [ "$suite" = quick ] && [ $# -eq 0 ]; then
  echo "These were the quick tests. ./test.sh --full adds the analyzers, the benchmarks' build and the other tests of CI:"
  echo "real processes under faults, networks, Python, the manual, earlier releases and Kubernetes."
elif [ "$suite" = full ] && [ $# -eq 0 ]; then
  echo "./test.sh --long adds the tests that tests/long-tests names, further rows and further seeds."
fi
[ "$broken" -eq 0 ] || keep_failures
echo "$passed passed, $broken failed, $(($(count total) - passed - failed)) skipped"
[ "$broken" -eq 0 ]
