#!/bin/sh
# keys.sh TRACKER [FOLDER]: creates the credentials for a grid of containers whose tracker has the host name TRACKER. Writes one
# archive per member to FOLDER (default: keys/ next to this script). All workers share the credentials of one member.
# They get the owner of the tracker, because programs run in its container and should trust their results.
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
"$gridspace" keys issue workers --role worker --owner admin --into "$stage/workers" --tracker "$tracker" > /dev/null
for member in tracker host-0 host-1 host-2 workers; do
  tar -C "$stage/$member" -cf "$out/$member.tar" .
  chmod 644 "$out/$member.tar" # containers read it as another user; the directory's mode protects it from local users
done
echo "$out"
