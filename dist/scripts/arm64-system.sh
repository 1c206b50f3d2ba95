#!/usr/bin/env bash
# Prints the path of a directory with what arm64 packages take from Debian 13: Java's modules in jmods/, and the libraries
# and the shell of the etcd image. It is fetched again after a week, so that packages follow Debian's point releases.
set -euo pipefail
# shellcheck source=scripts/debian.sh
source "$(dirname "$(readlink -f "$0")")/../../scripts/debian.sh"
readonly system=${XDG_CACHE_HOME:-${HOME:?}/.cache}/keelson/debian-arm64 apt_architecture=arm64

fetch() {
  unpack_system trixie base-files,busybox-static,libc-bin,libstdc++6,zlib1g &&
    private_apt download openjdk-25-jdk-headless && mkdir -p system/var/lib &&
    dpkg-deb --fsys-tarfile openjdk-*.deb | tar -x -C system --strip-components=5 --wildcards '*/jmods' || return
  # QEMU looks for every path here first, so there must be no /etc, /proc or /tmp.
  mv root/{lib,usr} system && mv root/var/lib/dpkg system/var/lib
}

mkdir -p "${system%/*}"
exec 9>"$system.lock" && flock 9
if [[ -z $(find "$system" -maxdepth 0 -mtime -7 2>/dev/null) ]]; then
  echo "fetching Debian's Java and libraries for arm64 into $system ..." >&2
  rm -rf "$system.new"
  mkdir "$system.new"
  trap 'rm -rf "$system.new"' EXIT
  cd "$system.new"
  if ! fetch >log 2>&1; then
    tail -n 10 log >&2
    echo "could not fetch Debian's packages for arm64; check that apt reaches a mirror of Debian" >&2
    exit 1
  fi
  rm -rf "$system"
  mv system "$system"
fi
echo "$system"
