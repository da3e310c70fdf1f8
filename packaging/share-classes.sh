#!/bin/sh
# share-classes.sh DIST [OUT]: creates a class data sharing (CDS) archive of the classes that Gridspace commands load. Processes started
# by the launcher map the archive, start faster and share its pages. The archive is valid only for the jar paths that it was
# created with, so it must be created in place. Gridspace also works without it. The archive is stored in OUT (default: DIST). In
# DIST, the script also stores the archive for the worker process of Grid.local, and classes.key, by which the launcher
# notices that the folder has moved or that Java has changed.
set -u
dist=$1 out=${2:-$1}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

# The launcher passes these options, and the archive must be created with the same module settings.
set -- --sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED

rm -rf "$out/classes.jsa" "$out/classes.key" "$out/class-archives"
# The training run creates its own grid, so it must not use the credentials or settings of this machine.
if XDG_CACHE_HOME=$stage/cache "$java" -XX:+UseSerialGC -XX:-UsePerfData -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=128m -Xlog:disable "$@" \
  "-XX:ErrorFile=$stage/crash" "-XX:ArchiveClassesAtExit=$stage/classes.jsa" \
  "-Dgridspace.home=$stage" "-Dgridspace.keys=$stage/keys" "-Dgridspace.sandbox.image=$dist/runtime-image" \
  -cp "$dist/lib/*" org.gridspace.cli.ClassArchiveTraining "$stage/data" > "$stage/log" 2>&1 && [ -f "$stage/classes.jsa" ]; then
  if [ "$out" = "$dist" ]; then
    home=$("$java" -XX:-UsePerfData -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.home = //p')
    (CDPATH='' cd -P "$dist" && pwd && cat "$home/release" 2> /dev/null) > "$dist/classes.key"
  fi
  # Only the second move is atomic. Java would crash at every start with an archive that a power cut has truncated.
  mv "$stage/classes.jsa" "$out/classes.part" && { sync "$out/classes.part" || sync; } && mv "$out/classes.part" "$out/classes.jsa"
  [ "$out" != "$dist" ] || [ ! -d "$stage/cache/gridspace/class-archives" ] || mv "$stage/cache/gridspace/class-archives" "$dist/"
  grep '^The class archive' "$stage/log" >&2
else
  echo "Cannot create the class archive; continuing without it: $(tail -n 1 "$stage/log")" >&2
fi
exit 0
