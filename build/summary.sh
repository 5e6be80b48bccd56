#!/bin/sh
# usage: summary.sh DIRECTORY
# Prints the slowest jobs and tests, what was skipped or failed, and the totals, from what build/slots.sh and the tests recorded there.
set -eu
cd "$1"
results() { find . -name '*.tsv' -exec cat {} +; }

echo 'Slowest jobs:'
cat ./*.job | sort -k 2,2nr | awk -F '\t' 'NR <= 10 { printf "%7d s  %s\n", $2, $3 }'
echo 'Slowest tests:'
results | LC_ALL=C sort -k 2,2nr | awk -F '\t' 'NR <= 20 { printf "%7d s  %s\n", $2, $4 }'
results | awk -F '\t' '$1 == "skipped" { count[$5]++ } END { for (reason in count) printf "Skipped %d: %s\n", count[reason], reason }' | sort -k 2,2nr
# Include the end of each failure message, because CI may keep only the last lines of a run.
results | awk -F '\t' '$1 == "failed" { print "Failed: " $4; print "  " (length($5) > 900 ? substr($5, 1, 200) " ... " substr($5, length($5) - 700) : $5) }'

# A job that failed without a failed test, such as the build or a test process that crashed, counts as one failure.
jobs=0
for file in *.job; do
  read -r result _ name <"$file"
  if [ "$result" != passed ] && ! grep -qs '^failed' "$name.tsv"; then
    echo "Failed: job $name ($result)"
    jobs=$((jobs + 1))
  fi
done
results | awk -v jobs="$jobs" '{ count[$1]++ } END { printf "%d passed, %d failed, %d skipped\n", count["passed"], count["failed"] + jobs, count["skipped"] }'
