#!/usr/bin/env bash
# archive.sh ROOT DIST VERSION OUT: packs the distribution directory DIST into OUT/gridspace-VERSION-linux-x86_64.tar.gz, then
# unpacks the archive in a temporary directory and checks that its launcher starts. GRIDSPACE_MANUAL may name a built site to include.
set -euo pipefail
root=$1 dist=$2 version=$3 out=$4

name=gridspace-$version-linux-x86_64
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

mkdir -p "$stage/$name"/{bin,examples,testing}
cp "$root/gridspace" "$root/gridspace.cmd" "$root/packaging/share-classes.sh" "$stage/$name/bin/"
cp -a "$dist/lib" "$dist/peers" "$dist/policy" "$dist/runtime-image" "$dist/tools" "$stage/$name/"
cp -r "$root/README.md" "$root/CHANGELOG.md" "$root/CONTRIBUTING.md" "$root/LICENSE" "$root/NOTICE" "$root/docs" "$stage/$name/"
cp "$root/examples/README.md" "$stage/$name/examples/"
for page in "$root"/examples/*/README.md; do cp -r "${page%/*}" "$stage/$name/examples/"; done
cp -r "$root/testing/README.md" "$root/testing/results" "$stage/$name/testing/"
tar -C "$root" -cf - examples/src packaging/debian/gridspace-consumer@.service testing/library-compat/src/test/differences/programs.txt |
  tar -C "$stage/$name" -xf -    # the manual links to these
[ -z "${GRIDSPACE_MANUAL:-}" ] || cp -r "$GRIDSPACE_MANUAL" "$stage/$name/manual"
chmod -R go=rX "$stage/$name"    # whatever the umask of the build
case "$(tar --version 2>&1)" in
  *GNU*) set -- --owner=0 --group=0 --sort=name ;;
  *bsdtar*) set -- --uid 0 --gid 0 ;;
  *) set -- ;;
esac
tar -C "$stage" "$@" --numeric-owner -czf "$out/$name.tar.gz.part" "$name"
mv "$out/$name.tar.gz.part" "$out/$name.tar.gz"

mkdir "$stage/unpacked"
tar -C "$stage/unpacked" -xzf "$out/$name.tar.gz"
(cd / && "$stage/unpacked/$name/bin/gridspace" --version) | grep -q "$version" || {
  echo "the launcher in $name.tar.gz does not start" >&2
  exit 1
}
