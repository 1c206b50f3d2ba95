#!/usr/bin/env bash
# Derives packages for tests of upgrades from the real ones: upgrade-packages.sh DEB ARCHIVE VERSION DIRECTORY [release]
# The jars stay the same, so the AOT caches remain valid. Instead, the launcher marks its processes with TEST_VERSION.
# With "release", it writes only release.deb, whose jars are renamed as in a real release.
set -euo pipefail
deb=$1 archive=$2 version=$3
cd "${4:?}"
architecture=$(dpkg-deb --field "$deb" Architecture)
readonly mark="1a export TEST_VERSION=$version"
# shellcheck disable=SC2016 # the launcher's argument
readonly defect='1a case ${1:-} in server | agent) echo "planted defect" >&2 && exit 1 ;; esac'

set_field() { sed -i "s/^$1: .*/$1: $2/" tree/DEBIAN/control; }

write_archives() {
  local name=keelson_${version}_$architecture
  mkdir "$name"
  tar xzf "$archive" -C "$name" --strip-components=1
  sed -i "$mark" "$name/bin/keelson"
  tar c "$name" | gzip -1 >good.tar.gz
  sed -i "$defect" "$name/bin/keelson"
  tar c "$name" | gzip -1 >broken.tar.gz
  rm -r "$name"
}

write_debs() {
  local home=tree/usr/lib/keelson other=arm64 elf_machine='\xb7'
  dpkg-deb --raw-extract "$deb" tree
  rm tree/DEBIAN/md5sums
  set_field Version 0.0.9
  dpkg-deb -Znone --build tree older.deb

  set_field Version "$version"
  sed -i "$mark" $home/bin/keelson
  dpkg-deb -Zgzip -z1 --build tree good.deb
  sed -i "$defect" $home/bin/keelson
  dpkg-deb -Zgzip -z1 --build tree broken.deb
  head -c 1M good.deb >damaged.deb

  [[ $architecture != arm64 ]] || other=amd64 elf_machine='\x3e'
  set_field Architecture $other
  printf %b "$elf_machine" | dd of=$home/runtime/bin/java bs=1 seek=18 conv=notrunc status=none
  dpkg-deb -Znone --build tree other-architecture.deb

  rm -r tree/usr
  set_field Package other
  dpkg-deb -Znone --build tree foreign.deb
  rm -r tree
}

write_release() {
  local jar old
  old=$(dpkg-deb --field "$deb" Version | tr '~' -) # as in the names of the jars
  dpkg-deb --raw-extract "$deb" tree
  rm tree/DEBIAN/md5sums
  set_field Version "$version"
  for jar in tree/usr/lib/keelson/lib/keelson-*.jar; do mv "$jar" "${jar%-"$old"*}-$version.jar"; done
  dpkg-deb -Zgzip -z1 --build tree release.deb
  rm -r tree
}

if [[ ${5:-} == release ]]; then
  write_release
else
  write_archives &
  write_debs
  wait $!
fi
