#!/usr/bin/env bash
# deb.sh [FOLDER]: builds the Debian package of this checkout in FOLDER (default: app/cli/target) and prints its path. Requires
# dpkg-deb, but not root. GRIDSPACE_DEB_MAINTAINER and GRIDSPACE_DEB_HOMEPAGE set the fields with those names.
# GRIDSPACE_MANUAL may name a built site to include.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(dirname "$here")
dist=$root/app/cli/target/dist
out=${1:-$root/app/cli/target}
# Build Gridspace first, unless the caller sets GRIDSPACE_BUILT to indicate that it is up to date.
[ -n "${GRIDSPACE_BUILT:-}" ] || "$root/gridspace" --version > /dev/null

# A snapshot version includes the commit time, so that later commits sort higher and all snapshots sort before their release.
# A version such as 1.0-rc1 also sorts before its release.
release=$(basename "$dist"/lib/gridspace-cli-[0-9]*.jar .jar)
release=${release#gridspace-cli-}
moment=$(git -C "$root" log -1 --format=%ct 2> /dev/null || date +%s)
release=${release/-SNAPSHOT/"-$(date -u -d "@$moment" +%Y%m%d%H%M%S)"}
version=${GRIDSPACE_DEB_VERSION:-${release//-/"~"}}
[ -n "${GRIDSPACE_DEB_MAINTAINER:-}" ] || echo 'deb.sh: GRIDSPACE_DEB_MAINTAINER is not set, so the maintainer is "unknown"' >&2

umask 022
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
share=$stage/usr/share/gridspace
doc=$stage/usr/share/doc/gridspace
install -D "$root/gridspace" "$share/bin/gridspace"
install "$here/debian/as-node" "$share/bin/"
install -D "$here/debian/gridspace" "$stage/usr/bin/gridspace"
cp -a "$dist"/{lib,peers,policy,runtime-image,tools} "$share/"
install -D -m 644 "$here/debian/node.conf" "$stage/etc/gridspace/node.conf"
mkdir "$stage/etc/gridspace/consumers"
install -D -m 644 -t "$stage/usr/lib/systemd/system" "$here"/debian/gridspace{,-console,-consumer@}.service
install -D -m 644 "$here/debian/user.service" "$stage/usr/lib/systemd/user/gridspace.service"
install -D -m 644 "$here/apparmor/gridspace" "$share/apparmor/gridspace"
sed -n '/^groups:$/,/^```$/{/^```$/!p}' "$root/docs/operations/monitoring.md" > "$share/alerts.yml"
mkdir -p "$doc"
cp -r "$root/README.md" "$root/CHANGELOG.md" "$root/docs" "$doc/"
[ -z "${GRIDSPACE_MANUAL:-}" ] || cp -r "$GRIDSPACE_MANUAL" "$doc/manual"
cat "$root/NOTICE" - <<< $'\nThe Apache License 2.0 is in /usr/share/common-licenses/Apache-2.0.' > "$doc/copyright"
chmod -R u=rwX,go=rX "$stage"

kilobytes=$(du -sk "$stage" | cut -f 1)
install -D -t "$stage/DEBIAN" "$here"/debian/{preinst,postinst,prerm,postrm}
for script in preinst prerm postinst; do
  sed -i "/^#USER_UNITS#$/{r $here/debian/user-units.sh
d}" "$stage/DEBIAN/$script"
done
{
  sed "s/@VERSION@/$version/; s/@KILOBYTES@/$kilobytes/" "$here/debian/control"
  printf 'Maintainer: %s\n' "${GRIDSPACE_DEB_MAINTAINER:-unknown}" # without the field, every later run of dpkg would warn
  [ -z "${GRIDSPACE_DEB_HOMEPAGE:-}" ] || printf 'Homepage: %s\n' "$GRIDSPACE_DEB_HOMEPAGE"
} > "$stage/DEBIAN/control"
echo /etc/gridspace/node.conf > "$stage/DEBIAN/conffiles"
(cd "$stage" && find usr -type f -print0 | sort -z | xargs -0 md5sum > DEBIAN/md5sums)

mkdir -p "$out"
# Use fast compression, because most of the content is jars, which are already compressed.
dpkg-deb --root-owner-group -Zgzip -z1 --build "$stage" "$out/gridspace_${version}_all.deb" > /dev/null
echo "$out/gridspace_${version}_all.deb"
