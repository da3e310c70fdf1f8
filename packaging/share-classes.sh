#!/usr/bin/env bash
# share-classes.sh DIST: archives the classes that a space loads until it is ready, for the launcher's processes to map and share:
# they start faster by a third. Java maps it only where it was made, so it is made where it's used, and nothing depends on it.
set -uo pipefail
dist=$1
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
stage=$(mktemp -d)
groups=rehearsal-$$ # nobody else's
started=()
# On Java 24 and later the launcher passes these, and the archive's modules have to match.
later=(--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)
"$java" -XX:-UsePerfData --illegal-native-access=warn -version 2> /dev/null || later=()
trap 'kill "${started[@]}" 2> /dev/null; wait; rm -rf "$stage"' EXIT

# Starts a command in the background, and waits until it is ready; JVM options come before --.
start() {
  local name=$1 options=()
  shift
  while [ "$1" != -- ]; do
    options+=("$1")
    shift
  done
  shift
  "$java" -XX:+UseSerialGC -XX:-UsePerfData "${later[@]}" "-XX:ErrorFile=$stage/crash" "${options[@]}" -cp "$dist/lib/*" org.gridspace.console.Gridspace "$@" > "$stage/$name" 2>&1 &
  started+=($!)
  for _ in $(seq 300); do
    grep -qs '^READY' "$stage/$name" && return
    kill -0 $! 2> /dev/null || break
    sleep 0.1
  done
  echo "no archive of classes: $(tail -n 1 "$stage/$name")" >&2
  exit 0
}

rm -f "$dist/classes.jsa"
start tracker -- tracker --port 0 --http 0 --groups "$groups"
tracker=$(sed -n 's/^READY tracker .*jini:\/\/\([^ ]*\).*/\1/p' "$stage/tracker")
start space "-XX:ArchiveClassesAtExit=$stage/classes.jsa" -- space rehearsal --tracker "$tracker" --groups "$groups" --data "$stage/data" --durability async
kill "${started[1]}"
wait "${started[1]}"
mv "$stage/classes.jsa" "$dist/classes.jsa" || echo "no archive of classes: $(tail -n 1 "$stage/space")" >&2
exit 0
