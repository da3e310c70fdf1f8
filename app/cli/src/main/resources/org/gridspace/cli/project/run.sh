#!/bin/sh
# Runs the program with a class data sharing archive, which shortens its start. The first run after each build creates the archive.
jar=$(dirname "$0")/target/my-program.jar
archive=${jar%.jar}.jsa
if [ -n "$(find "$archive" -newer "$jar" 2> /dev/null)" ]; then
  exec java "-XX:SharedArchiveFile=$archive" -Xlog:disable -jar "$jar" "$@"
fi

# Some JVMs refuse to start with this option, and an incomplete archive would crash later runs.
java "-XX:ArchiveClassesAtExit=$archive.$$" -version > /dev/null 2>&1 || exec java -jar "$jar" "$@"
trap 'rm -f "$archive.$$"' EXIT
java "-XX:ArchiveClassesAtExit=$archive.$$" -Xlog:disable -jar "$jar" "$@" || exit
mv -f "$archive.$$" "$archive" 2> /dev/null || true
