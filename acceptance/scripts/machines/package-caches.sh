#!/usr/bin/env bash
# package-caches.sh ARCHIVE DIR: writes the AOT caches for a .tar.gz of Keelson to DIR, unless DIR is newer. Training
# on this machine is much faster than in a guest, and shows that the caches hold no code for this machine's processor.
set -euo pipefail
archive=$(realpath "${1:?}") caches=$(realpath -m "${2:?}")
mkdir -p "$(dirname "$caches")"
exec 9>"$caches.lock" && flock 9 # test classes run side by side
[[ ! $caches -nt $archive ]] || exit 0

rm -rf "$caches" "$caches.new"
mkdir -p "$caches.new/tree"
cd "$caches.new"
tar xzf "$archive" -C tree --strip-components=1
env -u KEELSON_JAVA_HOME tree/lib/train.sh
mv tree/lib/*.aot* .
rm -r tree
mv "$caches.new" "$caches"
