#!/bin/bash
# Measures how long a fresh JVM takes to write its first entry, with a space in memory and with one on disk.
set -eu
cd "$(dirname "$0")/../../.."
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
./gridspace --version > /dev/null # builds the libraries
path="$work/classes:app/cli/target/dist/lib/*"
javac -proc:none -cp "$path" -d "$work/classes" testing/benchmarks/first-write/FirstWriteBench.java

measure() { java -cp "$path" FirstWriteBench "$2" 2> "$work/errors" >> "$work/$1.times" || { cat "$work/errors" >&2 && exit 1; }; }

for round in 1 2 3 4 5; do
  measure in-process in-process
  measure local local
  measure new-folder "$work/queue-$round"
  measure existing-folder "$work/queue-$round"
done
for row in in-process local new-folder existing-folder; do
  sort -n "$work/$row.times" | paste -s | awk -v row="$row" '{ printf "%-16s %d ms (%d to %d)\n", row, $3, $1, $5 }'
done
