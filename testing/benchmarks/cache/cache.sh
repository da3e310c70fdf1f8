#!/bin/bash
# Measures what the result cache costs, and how fast results come back from it.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
GRIDSPACE_CACHE_DIR=$(mktemp -d)
export GRIDSPACE_CACHE_DIR
trap 'rm -r "$GRIDSPACE_CACHE_DIR"' EXIT
measure() { "$here/../../../gridspace" run "$here/CacheBench.java" "$1" 2> /dev/null; }

measure cost
measure submit
measure computed
measure reused
measure lookup
