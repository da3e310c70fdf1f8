#!/usr/bin/env bash
# image.sh [FILE [MIRROR…]]: builds the container image gridspace:latest as a file for `docker load`, `podman load` or `ctr image
# import`. Requires mmdebstrap, but no container daemon. The image is a minimal Debian 13 with the Gridspace package, built from
# the default Debian mirror or the given mirrors.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
out=${1:-$here/../app/cli/target/gridspace-image.tar}
shift || true
command -v mmdebstrap > /dev/null || { echo "image.sh: mmdebstrap is required (apt-get install mmdebstrap)" >&2; exit 1; }

stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT
chmod 755 "$stage"
deb=$("$here/deb.sh" "$stage")
# shellcheck disable=SC2016 # $1 is expanded by the hook, not by this script
mmdebstrap --quiet --variant=essential --include=openjdk-25-jre-headless,bubblewrap,adduser \
  --dpkgopt='path-exclude=/usr/share/locale/*' --dpkgopt='path-exclude=/usr/share/man/*/*' \
  --customize-hook='chroot "$1" adduser --quiet --system --group --uid 416 --home /var/lib/gridspace --no-create-home gridspace' \
  --customize-hook="upload $(printf %q "$deb") /gridspace.deb" \
  --customize-hook='chroot "$1" sh -ec "dpkg -i /gridspace.deb > /dev/null; rm -f /gridspace.deb /etc/hostname /etc/resolv.conf /etc/apt/sources.list"' \
  --customize-hook="upload $(printf %q "$here/containers/entrypoint") /entrypoint" \
  --customize-hook='chmod 755 "$1/entrypoint"' \
  "${DEBIAN_SUITE:-trixie}" "$stage/layer.tar" "$@"

# Write an OCI image layout, plus the manifest.json that Docker reads.
blobs=$stage/image/blobs/sha256
mkdir -p "$blobs"
digest() { sha256sum | cut -d ' ' -f 1; }
# Stores standard input as a blob, and prints its digest.
blob() {
  cat > "$stage/blob"
  local name
  name=$(digest < "$stage/blob")
  mv "$stage/blob" "$blobs/$name"
  echo "$name"
}
described() { printf '"mediaType":"application/vnd.oci.image.%s","digest":"sha256:%s","size":%s' "$1" "$2" "$(wc -c < "$blobs/$2")"; }

layer=$(gzip -n < "$stage/layer.tar" | blob)
config=$(blob << END
{"architecture":"$(dpkg --print-architecture)","os":"linux","created":"$(date -u +%FT%TZ)",
 "config":{"User":"416:416","Entrypoint":["/entrypoint"],"Cmd":["node"],"WorkingDir":"/var/lib/gridspace",
  "Env":["PATH=/usr/bin:/usr/sbin","LC_ALL=C.UTF-8","HOME=/var/lib/gridspace","GRIDSPACE_DIR=/var/lib/gridspace"]},
 "rootfs":{"type":"layers","diff_ids":["sha256:$(digest < "$stage/layer.tar")"]}}
END
)
manifest=$(blob << END
{"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json",
 "config":{$(described config.v1+json "$config")},"layers":[{$(described layer.v1.tar+gzip "$layer")}]}
END
)
cat > "$stage/image/index.json" << END
{"schemaVersion":2,"manifests":[{$(described manifest.v1+json "$manifest"),
 "annotations":{"io.containerd.image.name":"docker.io/library/gridspace:latest","org.opencontainers.image.ref.name":"latest"}}]}
END
echo '{"imageLayoutVersion":"1.0.0"}' > "$stage/image/oci-layout"
echo "[{\"Config\":\"blobs/sha256/$config\",\"RepoTags\":[\"gridspace:latest\"],\"Layers\":[\"blobs/sha256/$layer\"]}]" > "$stage/image/manifest.json"
tar -C "$stage/image" --owner=0 --group=0 -cf "$out" oci-layout index.json manifest.json blobs
echo "$out"
