#!/bin/sh
# share-classes.sh DIST: archives the classes that Gridspace's commands load. The launcher's processes map the archive, start faster, and
# share its pages. Java maps it only where it was made, so it is made where it is used. Everything also works without it.
set -u
dist=$1
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

# On Java 24 and later the launcher passes these, and the archive's modules have to match.
set -- --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED
"$java" -XX:-UsePerfData --illegal-native-access=warn -version 2> /dev/null || set --

rm -f "$dist/classes.jsa"
# The training makes a grid of its own, so it must not see the keys or the settings of this machine. The archive is a dynamic one:
# a static one would include River's Java 5 classes, and Java 17 crashes when it links them from there.
if "$java" -XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m -Xlog:disable "$@" \
  "-XX:ErrorFile=$stage/crash" "-XX:ArchiveClassesAtExit=$stage/classes.jsa" \
  "-Dgridspace.home=$stage" "-Dgridspace.keys=$stage/keys" "-Dgridspace.sandbox.image=$dist/runtime-image" \
  -cp "$dist/lib/*" org.gridspace.console.ClassArchiveTraining "$stage/data" > "$stage/log" 2>&1 && [ -f "$stage/classes.jsa" ]; then
  mv "$stage/classes.jsa" "$dist/classes.jsa"
  grep '^The class archive' "$stage/log" >&2
else
  echo "no archive of classes: $(tail -n 1 "$stage/log")" >&2
fi
exit 0
