#!/bin/sh
# keys.sh TRACKER [FOLDER]: begins a grid for containers whose tracker has that name, and packs each one's keys into FOLDER, by default keys/ beside
# this file. All workers are one member.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
gridspace=$here/../../gridspace
tracker=${1:?usage: keys.sh TRACKER [FOLDER]}
out=${2:-$here/keys}
mkdir -m 700 "$out"
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

export GRIDSPACE_DIR="$stage" GRIDSPACE_KEYS="$stage/tracker"
"$gridspace" keys init containers > /dev/null
for host in host-0 host-1 host-2; do
  "$gridspace" keys issue "$host" --role host --into "$stage/$host" --tracker "$tracker" > /dev/null
done
"$gridspace" keys issue workers --role worker --into "$stage/workers" --tracker "$tracker" > /dev/null
for member in tracker host-0 host-1 host-2 workers; do
  tar -C "$stage/$member" -cf "$out/$member.tar" .
  chmod 644 "$out/$member.tar" # a container reads it as another user; the folder keeps this machine's users out
done
echo "$out"
