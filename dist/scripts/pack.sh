#!/usr/bin/env bash
# pack.sh TREE PACKAGE VERSION ARCHITECTURE DIRECTORY: packs a tree of package.sh as a .deb and a .tar.gz.
# PACKAGE is keelson or keelson-etcd. SOURCE_DATE_EPOCH gives the date of all files.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C.UTF-8 TZ=UTC
umask 022

(($# == 5)) || { echo "usage: pack.sh TREE PACKAGE VERSION ARCHITECTURE DIRECTORY" >&2 && exit 1; }
: "${SOURCE_DATE_EPOCH:?}"
tree=$(readlink -e "$1")
output=$(readlink -e "$5")
sources=$(readlink -e "$(dirname "$(readlink -f "$0")")/../src/main/package")
readonly package=$2 version=$3 architecture=$4 name=$2_$3_$4 template=$sources/debian/$2.control

work=$(mktemp -d "$output/.pack.XXXXXX")
trap 'wait; rm -rf "${work:?}"' EXIT

write_tar() {
  local root=$work/tar/$name
  mkdir "$work/tar"
  cp -a "$tree" "$root"
  install -m 755 "$sources/install.sh" "$root"
  install -m 644 "$sources/purge.sh" "$root/lib"
  install -m 644 "$sources/needrestart.conf" "$root/share"
  tar -C "$work/tar" --create --format=gnu --sort=name --owner=0 --group=0 --numeric-owner \
    --mtime="@$SOURCE_DATE_EPOCH" "$name" | gzip -4n >"$output/$name.tar.gz"
}

# lay_out_deb ROOT: what the system looks for moves from the tree to its usual places.
lay_out_deb() {
  local usr=$1/usr share=$1/usr/lib/keelson/share doc=$1/usr/share/doc/$package program
  mkdir -p "$usr"/{bin,lib/systemd/system/multi-user.target.wants} "$doc" "$1/etc/default"
  cp -a "$tree" "$usr/lib/keelson"
  for program in etcd etcdctl etcdutl; do ln -s ../lib/keelson/bin/$program "$usr/bin/keelson-$program"; done
  mv "$share/man" "$usr/share"
  mv "$share"/systemd/*.service "$usr/lib/systemd/system"
  ln -s ../keelson-aot.service "$usr/lib/systemd/system/multi-user.target.wants"
  mv "$share/systemd/keelson-etcd.default" "$1/etc/default/keelson-etcd"
  rmdir "$share/systemd"
  install -D -m 644 "$sources/needrestart.conf" "$1/etc/needrestart/conf.d/keelson.conf"
  [[ $package != keelson ]] || lay_out_keelson "$1"
  install -m 644 "$share"/doc/* "$doc"
  sed "s/@PACKAGE@/$package/" "$sources/debian/copyright" >"$doc/copyright"
  printf '%s (%s) unstable; urgency=medium\n\n  * Keelson %s.\n\n -- %s  %s\n' "$package" "$version" "$version" \
    "$(sed -n 's/^Maintainer: //p' "$template")" "$(date -R -d "@$SOURCE_DATE_EPOCH")" | gzip -9n >"$doc/changelog.gz"
}

# lay_out_keelson ROOT: the same for the files of the command keelson.
lay_out_keelson() {
  local usr=$1/usr share=$1/usr/lib/keelson/share
  ln -s ../lib/keelson/bin/keelson "$usr/bin/keelson"
  mkdir "$usr/share/zsh"
  mv "$share/bash-completion" "$usr/share"
  mv "$share/zsh/site-functions" "$usr/share/zsh/vendor-completions"
  rmdir "$share/zsh"
  # upgrade-deb.sh rebuilds the package from the installed files, and needs the conffiles as they were shipped.
  cp -a "$1/etc" "$share/etc"
}

# The newest version of glibc that a binary of the tree refers to. Keelson supports none before 2.34.
glibc_needed() {
  {
    echo 2.34
    LC_ALL=C grep -rhaoP --exclude=modules --exclude='*.jsa' 'GLIBC_\K2\.\d+' "$tree"/{runtime,lib/native}
  } | sort --version-sort | tail -n 1
}

write_deb() {
  local root=$work/deb control=$work/control script libraries=''
  lay_out_deb "$root"
  mkdir "$control"
  # Some JDKs bring their own zlib, others use the system's.
  ! grep -q 'libz\.so\.1' "$tree/runtime/lib/libzip.so" || libraries=', zlib1g'
  sed "s/@VERSION@/$version/; s/@ARCHITECTURE@/$architecture/; s/@RUNTIME_DEPENDS@/$libraries/
    s/libc6 ([^)]*)/libc6 (>= $(glibc_needed))/
    s/@SIZE@/$(find "$root" -type f -printf '%s\n' | awk '{ kb += int(($1 + 1023) / 1024) } END { print kb }')/" \
    "$template" >"$control/control"
  for script in postinst prerm postrm; do
    sed -e "/^# shellcheck source=/d; /^\. .*purge.sh$/ { r $sources/purge.sh" -e 'd }' "$sources/debian/$script.sh" \
      >"$control/$script"
    chmod 755 "$control/$script"
  done
  (cd "$root" && find etc -type f -printf '/%p\n' | sort) >"$control/conffiles"
  (cd "$root" && find usr -type f -print0 | sort -z | xargs -0 md5sum) >"$control/md5sums"
  mv "$control" "$root/DEBIAN"
  chmod -R g-s "$root"
  find "$root" -exec touch -h -d "@$SOURCE_DATE_EPOCH" {} +
  # Most of the size is jars, which xz takes minutes to shrink by a few percent.
  dpkg-deb --root-owner-group -Zgzip -z4 --build "$root" "$output/$name.deb" >/dev/null
}

write_tar &
tar=$!
write_deb
wait $tar
