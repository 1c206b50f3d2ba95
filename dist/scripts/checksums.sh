#!/usr/bin/env bash
# checksums.sh DIRECTORY: writes SHA256SUMS for the packages of all architectures in it, and prints its path.
set -euo pipefail
export LC_ALL=C

cd "${1:?usage: checksums.sh DIRECTORY}"
sums=$(find . -maxdepth 1 -type f \( -name 'keelson*' -o -name compose.yaml \) -printf '%P\0' | sort -z | xargs -0r sha256sum)
[[ -n $sums ]] || { echo "checksums.sh: $1 has no packages; run ./dev package" >&2 && exit 1; }
echo "$sums" >SHA256SUMS
echo "$PWD/SHA256SUMS"
