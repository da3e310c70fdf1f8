#!/bin/sh
# record-commit.sh FILE: writes the commit of this source tree and its date to FILE. An unchanged file is left alone, so that
# an incremental build does not package it again.
set -eu
root=$(dirname "$0")/..
# shellcheck disable=SC2016 # git archive fills this in, because an archive has no repository
commit='$Format:%H of %cs$'
if [ -e "$root/.git" ] && current=$(git -C "$root" log -1 --no-show-signature --format='%H of %cs' 2> /dev/null); then
  commit=$current
  git -C "$root" --no-optional-locks diff --quiet HEAD || commit="$commit, with uncommitted changes"
fi
commit=$(echo "$commit" | sed -E 's/^([0-9a-f]{9})[0-9a-f]*/\1/; s/^[$].*/unknown/')
[ "$commit" != "$(cat "$1" 2> /dev/null)" ] || exit 0
mkdir -p "$(dirname "$1")"
echo "$commit" > "$1"
