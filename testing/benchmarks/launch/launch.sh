#!/bin/bash
# Measures a worker with two slots that is launched by ssh, beside Grid.local and ssh itself.
#   launch.sh HOST [MEBIBYTES]
set -eu
here=$(cd "$(dirname "$0")" && pwd) host=$1 size=${2:-512}
measure() { "$here/../../../gridspace" run --ssh "$host" --slots 2 "$here/LaunchBench.java" "$@"; }
median() { for _ in 1 2 3; do "$@"; done | sort -n | sed -n 2p; }
input=$(mktemp)
trap 'rm "$input"' EXIT
head -c "${size}M" /dev/urandom > "$input"

measure first > /dev/null # fills the host's cache
echo "first result: $(median measure first) ms; Grid.local: $(median "$here/../../../gridspace" run "$here/LaunchBench.java" local) ms"
echo "slots busy with tasks of 100 ms: submit $(measure submit) %, map $(measure map) %"
start=$(date +%s%N)
ssh "$host" 'cat > /dev/null' < "$input"
echo "input of $size MiB: ssh and cat $((($(date +%s%N) - start) / 1000000)) ms; task $(measure input "$input") ms"
