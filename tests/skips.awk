# Reads the results of test projects (.trx). Prints each reason for a skip, and below it the classes with their counts of skipped tests.
# A file may be one long line, so each tag is a record.
BEGIN { RS = "<" }

/^UnitTestResult / {
  skipped = /outcome="NotExecuted"/
  reason = "no reason is given"
  class = $0
  sub(/.* testName="Gossip\./, "", class)
  sub(/[("].*/, "", class)
  sub(/\.[^.]*$/, "", class)
  sub(/\.Tests/, "", class)
}

skipped && sub(/^StdOut>/, "") {
  sub(/\n.*/, "")
  reason = $0
}

skipped && /^\/UnitTestResult>|^UnitTestResult .*\/>/ {
  if (count[reason, class]++ == 0) classes[reason] = classes[reason] " " class
  skipped = 0
}

END {
  for (reason in classes) {
    printf "skipped: %s\n ", reason
    n = split(classes[reason], each, " ")
    for (k = 1; k <= n; k++) printf " %s (%d)", each[k], count[reason, each[k]]
    print ""
  }
}
