#!/usr/bin/env bash
# node-image.sh DEB: writes the node image of a package, and its Compose file, beside it, and prints their paths.
# Debian's packages are only unpacked, so this needs neither root nor an emulator. Their layer is cached.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C.UTF-8 TZ=UTC
umask 022

die() {
  echo "node-image.sh: $*" >&2
  exit 1
}

(($# == 1)) || die "usage: node-image.sh DEB"
[[ $(dpkg-deb -f "$1" Package) == keelson ]] || die "$1 is not Keelson's .deb; run ./dev package"
script=$(readlink -f "$0")
checkout=${script%/dist/scripts/*}
deb=$(realpath -s "$1")
output=$(dirname "$deb")
version=$(dpkg-deb -f "$deb" Version)
architecture=$(dpkg-deb -f "$deb" Architecture)
needs="$(dpkg-deb -f "$deb" Depends), $(dpkg-deb -f "$deb" Recommends), base-files, base-passwd, bash, coreutils, dash,"
needs+=" diffutils, findutils, grep, gzip, libc-bin, mawk, ncurses-base, sed, tar"
readonly sources=$checkout/dist/src/main/node-image oci=application/vnd.oci.image
readonly tag=${version//[~+]/-} cache=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/node-image
readonly image=keelson.dev/node:$tag archive=keelson-node_${version}_$architecture.oci.tar

# shellcheck source=scripts/debian.sh
source "$checkout/scripts/debian.sh"

work=$(mktemp -d "$output/.work.XXXXXX")
trap 'rm -rf "${work:?}"' EXIT
cd "$work"

sha256() { sha256sum | cut -c 1-64; }

pack() {
  tar -C "$1" --create --format=gnu --sort=name --owner=0 --group=0 --numeric-owner --mode=ug-s --mtime=@0 "${@:2}"
}

# write_layer ROOT FILE: FILE.id gets the digest of the uncompressed layer.
write_layer() {
  pack "$1" . | tee layer.tar | sha256 >"$2.id"
  gzip -1n <layer.tar >"$2.new"
  sync "$2.id" "$2.new"
  mv "$2.new" "$2"
}

# What the packages' maintainer scripts would do, as far as a node needs it.
configure_debian() (
  cd root
  cp usr/share/base-passwd/passwd.master etc/passwd
  cp usr/share/base-passwd/group.master etc/group
  cp usr/share/libc-bin/nsswitch.conf etc
  cat usr/share/ca-certificates/mozilla/*.crt >etc/ssl/certs/ca-certificates.crt
  ln -s mawk usr/bin/awk
  for name in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "usr/sbin/$name"; done
  rm -rf var/{run,lock} usr/share/{info,locale,man} usr/lib/*/gconv
  ln -s ../run var/run
  ln -s ../proc/self/mounts etc/mtab
  chmod 1777 tmp var/tmp
  find usr/share/doc -type f ! -name copyright -delete
)

write_debian_layer() {
  echo "unpacking Debian's packages for the node image in $cache ..." >&2
  apt_architecture=$architecture unpack_system trixie "$needs" >apt.log 2>&1 ||
    die "apt could not download Debian's packages: $(tail -n 5 apt.log)"
  configure_debian
  write_layer root "$1"
}

# One volume, /var, has everything that must outlive a container.
write_keelson_layer() {
  dpkg-deb -x "$deb" keelson
  install -D -m 755 "$sources/entrypoint.sh" keelson/usr/local/bin/keelson-node
  install -D -m 755 "$sources/kubeconfig.sh" keelson/usr/local/bin/kubeconfig
  install -D -m 644 "$sources/container.sh" keelson/usr/local/lib/container.sh
  mkdir -p keelson/var/lib/keelson-node/config
  ln -s ../var/lib/keelson-node/config keelson/etc/keelson
  ln -s ../var/lib/keelson-node/machine-id keelson/etc/machine-id
  write_layer keelson "$1"
}

declare -A paths descriptors

# add_blob NAME FILE MEDIA-TYPE
add_blob() {
  local digest
  digest=$(sha256 <"$2")
  paths[$1]=blobs/sha256/$digest
  descriptors[$1]="\"mediaType\": \"$oci.$3\", \"digest\": \"sha256:$digest\", \"size\": $(stat -c %s "$2")"
  install -D -m 644 "$2" "layout/${paths[$1]}"
}

# write_layout DEBIAN-LAYER KEELSON-LAYER. Docker's classic image store reads manifest.json instead of index.json.
write_layout() {
  add_blob debian "$1" layer.v1.tar+gzip
  add_blob keelson "$2" layer.v1.tar+gzip
  cat >config <<END
{"architecture": "$architecture", "os": "linux", "created": "$(date -r keelson/usr/lib/keelson/LICENSE +%FT%TZ)",
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(<"$1.id")", "sha256:$(<"$2.id")"]},
 "config": {"Entrypoint": ["keelson-node"], "Cmd": ["init"], "Volumes": {"/var": {}},
  "Env": ["PATH=/usr/local/bin:/usr/sbin:/usr/bin", "KUBECONFIG=/var/lib/keelson/pki/admin.conf"]}}
END
  add_blob config config config.v1+json
  cat >manifest <<END
{"schemaVersion": 2, "mediaType": "$oci.manifest.v1+json", "config": {${descriptors[config]}},
 "layers": [{${descriptors[debian]}}, {${descriptors[keelson]}}]}
END
  add_blob manifest manifest manifest.v1+json
  cat >layout/index.json <<END
{"schemaVersion": 2, "manifests": [{${descriptors[manifest]},
 "platform": {"architecture": "$architecture", "os": "linux"},
 "annotations": {"io.containerd.image.name": "$image", "org.opencontainers.image.ref.name": "$tag"}}]}
END
  cat >layout/manifest.json <<END
[{"Config": "${paths[config]}", "RepoTags": ["$image"], "Layers": ["${paths[debian]}", "${paths[keelson]}"]}]
END
  echo '{"imageLayoutVersion": "1.0.0"}' >layout/oci-layout
}

base=$cache/$architecture-$(cat "$script" - <<<"$needs" | sha256).tar.gz
mkdir -p "$cache"
exec 9>"$cache/lock"
flock 9
if [[ ! -e $base ]]; then
  rm -f "$cache/$architecture"-*
  write_debian_layer "$base"
fi
write_keelson_layer keelson.tar.gz
write_layout "$base" keelson.tar.gz
pack layout oci-layout index.json manifest.json blobs >"$archive"
sed "s,@IMAGE@,$image," "$sources/compose.yaml" >compose.yaml

rm -f "${output:?}"/keelson-node_*_"$architecture".oci.tar
for file in "$archive" compose.yaml; do
  mv "$file" "$output"
  echo "$output/$file"
done
