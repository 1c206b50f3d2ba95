#!/usr/bin/env bash
# package.sh PRODUCT DIRECTORY [ARCHITECTURE]: writes the packages keelson and keelson-etcd, each as a .deb and a
# .tar.gz, the etcd image and the CycloneDX list of components of a built product, and prints their paths.
# This script fills the tree of each package, and pack.sh packs it.
# Needs a JDK 25 (KEELSON_JAVA_HOME), dpkg-deb, a C compiler and a static busybox; not root. The same product and tools
# give the same bytes. For arm64 on amd64, it also needs apt, a cross compiler and qemu-user.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C.UTF-8 TZ=UTC
umask 022

die() {
  echo "package.sh: $*" >&2
  exit 1
}

(($# == 2 || $# == 3)) || die "usage: package.sh PRODUCT DIRECTORY [ARCHITECTURE]"
[[ -x $1/bin/keelson && -f $1/../bom.json ]] || die "$1 is not a built product; run ./dev build"
[[ -x $1/lib/native/keelson-guard ]] || die "$1 has no guard; install gcc and libc6-dev, and run ./dev build"
home=$(readlink -f "$1")
mkdir -p "$2"
output=$(readlink -f "$2")
cd "$(dirname "$(readlink -f "$0")")/../.."
readonly sources=dist/src/main/package

# shellcheck source=dist/src/main/lib/java.sh
source dist/src/main/lib/java.sh
find_java package.sh
[[ -x $java_home/bin/jlink ]] || die "$java_home has no jlink; set KEELSON_JAVA_HOME to a JDK 25"
command -v dpkg-deb >/dev/null || die "dpkg-deb is missing; install the package dpkg"

case $(uname -m) in
  x86_64) host=amd64 ;;
  aarch64) host=arm64 ;;
  *) die "unsupported architecture $(uname -m); packages can be built for x86_64 and aarch64" ;;
esac
architecture=${3:-$host}
system='' emulator=() # set in a cross build
readonly cross_compiler=aarch64-linux-gnu-gcc
case $host:$architecture in
  amd64:amd64) foreign=(librocksdbjni-linux-aarch64.so) ;;
  arm64:arm64) foreign=(librocksdbjni-linux64.so) ;;
  amd64:arm64)
    hash $cross_compiler qemu-aarch64 || die "install the packages gcc-aarch64-linux-gnu, libc6-dev-arm64-cross and qemu-user"
    foreign=(librocksdbjni-linux64.so etcdctl-quick-x86_64)
    system=$(dist/scripts/arm64-system.sh)
    emulator=(qemu-aarch64 -cpu cortex-a72 -L "$system")
    ;;
  *) die "cannot build packages for '$architecture' on $host; amd64 builds for amd64 and arm64, and arm64 for itself" ;;
esac

# The date of all files is that of the files in the jars.
: "${SOURCE_DATE_EPOCH:=$(date -d "$(sed -n 's,.*<project.build.outputTimestamp>\(.*\)<.*,\1,p' pom.xml)" +%s)}"
export SOURCE_DATE_EPOCH

work=$(mktemp -d "$output/.work.XXXXXX")
trap 'wait; rm -rf "$work"' EXIT
tree=$work/keelson
store=$work/keelson-etcd
java_options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -cp "$tree/lib/*")

# The tree's programs run on its own runtime, unless that would have to be emulated.
host_runtime=$tree/runtime
[[ -z $system ]] || host_runtime=$java_home

run_class() {
  "$host_runtime/bin/java" "${java_options[@]}" "$@"
}

run_bundled() {
  "${emulator[@]}" "$tree/runtime/bin/java" "${java_options[@]}" "$@"
}

run_program() {
  env -i PATH="$PATH" KEELSON_JAVA_HOME="$host_runtime" "$tree/bin/$1" "${@:2}"
}

# AOT caches stay behind: they are trained on the machine that uses them.
copy_programs() {
  mkdir -p "$tree"/{bin,lib/{native,lab/bin},share/{systemd,doc}}
  install -m 644 "$home/LICENSE" "$tree"
  install -m 755 "$home"/bin/* "$tree/bin"
  install -m 644 "$home"/lib/*.jar "$home/lib/java.sh" "$tree/lib"
  install -m 755 "$home/lib/train.sh" $sources/{system,upgrade}.sh "$tree/lib"
  install -m 644 $sources/upgrade-{deb,archive}.sh "$tree/lib"
  install -m 644 "$home/lib/lab/bashrc" "$tree/lib/lab"
  install -m 755 "$home"/lib/lab/bin/* "$tree/lib/lab/bin"
  cp "$home"/lib/native/* "$tree/lib/native"
  chmod 644 "$tree"/lib/native/*.so
  (cd "$tree/lib/native" && rm -f "${foreign[@]}")
  install -m 644 dist/src/main/systemd/* $sources/keelson-etcd.default "$tree/share/systemd"
}

cross_compile() {
  CI=true dist/scripts/guard.sh "$tree" $cross_compiler
  CI=true dist/scripts/quick.sh "$tree" $cross_compiler aarch64
}

# help_page PROGRAM SUMMARY: etcd's programs are not picocli commands, so their man pages are their help texts.
help_page() {
  printf '.TH KEELSON-%s 1 %s "Keelson %s" "Keelson Manual"\n' "${1^^}" "$date" "$version"
  printf '.SH NAME\nkeelson-%s \\- %s\n.SH DESCRIPTION\n.nf\n' "$1" "$2"
  run_program "$1" --help 2>&1 | expand | sed "s/\\\\/\\\\e/g; s/-/\\\\-/g; s/^[.']/\\\\\&&/"
  printf '.fi\n.SH SEE ALSO\n.BR keelson (1)\n'
}

write_manual() {
  local pages=$tree/share/man/man1
  run_class dev.keelson.dist.manual.Manual "$tree/share" "$date"
  help_page etcd "key-value store with etcd's APIs" >"$pages/keelson-etcd.1"
  help_page etcdctl "command-line client for etcd's APIs" >"$pages/keelson-etcdctl.1"
  help_page etcdutl "work on snapshots and on the data of stopped members" >"$pages/keelson-etcdutl.1"
  gzip -9n "$pages"/*.1
}

# The store's tree is a part of the full one: what the etcd image has, and what installs, trains and documents it.
copy_store() {
  local files page
  files=$(run_class dev.keelson.images.product.StoreFiles "$tree" "$architecture")
  mkdir -p "$store"/share/{doc,man/man1}
  printf '%s\n' "$files" LICENSE runtime lib/{system,train}.sh share/systemd/keelson-etcd.{service,default} |
    (cd "$tree" && xargs -d '\n' cp -a --parents -t "$store")
  sed 's/man:keelson(1)/man:keelson-etcd(1)/' "$tree/share/systemd/keelson-aot.service" \
    >"$store/share/systemd/keelson-aot.service"
  for page in share/man/man1/keelson-{etcd,etcdctl,etcdutl}.1.gz; do
    gzip -cd "$tree/$page" | sed '/^\.SH SEE ALSO$/,$d' | gzip -9n >"$store/$page"
  done
}

# Notices selects the jars by itself, but lists all native code.
write_store_notices() {
  mkdir "$work/notices"
  cp -r $sources/licenses "$work/notices"
  grep -vE '^- .*\(in (jffi|the pause image)\)' $sources/third-party.txt >"$work/notices/third-party.txt"
  run_bundled dev.keelson.dist.manual.Notices "$store" "$work/notices" >"$store/share/doc/THIRD-PARTY-NOTICES"
}

copy_programs
[[ -z $system ]] || cross_compile
dist/scripts/runtime.sh "$java_home" "$tree/runtime" ${system:+"$system/jmods"} "${emulator[@]}"
version=$(run_program keelson --version | sed -n 's/^keelson \([0-9][^ ,]*\).*/\1/p')
[[ -n $version ]] || die "keelson --version prints no version"
name=keelson_${version}_$architecture
store_name=keelson-etcd_${version}_$architecture
image=$store_name.oci.tar
date=$(date -d "@$SOURCE_DATE_EPOCH" +%F)

write_manual &
manual=$!
# Both name the version of the Java that writes them.
run_bundled dev.keelson.dist.manual.Notices "$tree" $sources >"$tree/share/doc/THIRD-PARTY-NOTICES"
run_bundled dev.keelson.dist.manual.BillOfMaterials "$home/../bom.json" console/web/package-lock.json $sources \
  >"$work/$name.cdx.json"
run_class dev.keelson.images.product.ProductImages "$tree" "$version" images/src/main/c/pause.c "$work/$image" \
  ${system:+"$system"} >&2
wait $manual

copy_store
write_store_notices
for package in keelson keelson-etcd; do
  dist/scripts/pack.sh "$work/$package" $package "$version" "$architecture" "$work"
done

rm -f "$output"/keelson_*_"$architecture".{deb,tar.gz,cdx.json}
rm -f "$output"/keelson-etcd_*_"$architecture".{deb,tar.gz,oci.tar}
for file in {"$name","$store_name"}.{deb,tar.gz} "$image" "$name.cdx.json"; do
  mv "$work/$file" "$output"
  echo "$output/$file"
done
