#!/usr/bin/env bash
# quick.sh PRODUCT [CROSS-COMPILER MACHINE]
# Builds PRODUCT/lib/native/etcdctl-quick-MACHINE, which runs etcdctl's most frequent commands without Java.
# The program is optional: without it, etcdctl starts Java for every command. A compiler warning or error therefore
# fails the build only with CI=true, so that a new warning in a user's compiler does not prevent a build.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."

sources=etcdctl-compat/src/main/c
program=$1/lib/native/etcdctl-quick-${3:-$(uname -m)}
compiler=${2:-$(command -v cc || command -v gcc || command -v clang || true)}

compile() {
  "$compiler" -std=c11 -O2 -s -Wall -Wextra -Werror -fstack-protector-strong -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 \
    -fPIE -pie -Wl,-z,relro,-z,now -o "$program" "$@" -ldl
}

# A compiler can be installed without the C library's headers (libc6-dev).
has_toolchain() {
  [[ -n $compiler ]] && compile -x c - <<<$'#include <stdio.h>\nint main(void) { return 0; }' 2>/dev/null
}

mkdir -p "${program%/*}"
if ! has_toolchain; then
  rm -f "$program"
  echo "no working C compiler (packages gcc and libc6-dev): etcdctl will start Java for every command"
elif ! compile "$sources"/*.c; then
  rm -f "$program"
  if [[ ${CI:-} == true ]]; then
    echo "failed to compile $sources with $compiler; warnings are treated as errors" >&2
    exit 1
  fi
  echo "failed to compile $sources with $compiler: etcdctl will start Java for every command" >&2
fi
