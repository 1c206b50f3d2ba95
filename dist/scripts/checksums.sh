#!/usr/bin/env bash
# checksums.sh DIRECTORY: writes SHA256SUMS for the packages of all architectures in it, and prints its path.
# With KEELSON_SIGNING_KEY, the path of an ECDSA or RSA private key, it also writes the signature SHA256SUMS.sig.
set -euo pipefail
export LC_ALL=C

key=${KEELSON_SIGNING_KEY:+$(realpath -m -- "$KEELSON_SIGNING_KEY")}
cd "${1:?usage: checksums.sh DIRECTORY}"
sums=$(find . -maxdepth 1 -type f \( -name 'keelson*' -o -name compose.yaml \) -printf '%P\0' | sort -z | xargs -0r sha256sum)
[[ -n $sums ]] || { echo "checksums.sh: $1 has no packages; run ./dev package" >&2 && exit 1; }
rm -f SHA256SUMS.sig # it would not match the new list
echo "$sums" >SHA256SUMS
echo "$PWD/SHA256SUMS"
[[ -n $key ]] || exit 0

if ! openssl dgst -sha256 -sign "$key" -out SHA256SUMS.sig SHA256SUMS; then
  rm -f SHA256SUMS.sig
  echo "checksums.sh: failed to sign with $key; set KEELSON_SIGNING_KEY to an ECDSA or RSA private key in PEM" >&2
  exit 1
fi
echo "$PWD/SHA256SUMS.sig"
