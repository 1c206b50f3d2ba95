#!/usr/bin/env bash
# Builds PRODUCT/lib/native/keelson-guard, without which a node refuses fenced pods. As in quick.sh, a failure fails
# the build only with CI=true. Packages require the program. A second argument names a cross compiler.
set -euo pipefail
cd "$(dirname "$(readlink -f "$0")")/../.."

program=${1:?}/lib/native/keelson-guard
compiler=${2:-$(command -v cc || command -v gcc || command -v clang || echo cc)}

mkdir -p "${program%/*}"
rm -f "$program"
if ! "$compiler" -std=c11 -O2 -s -Wall -Wextra -Werror -fstack-protector-strong -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 \
  -fPIE -pie -Wl,-z,relro,-z,now -o "$program" agent/src/main/c/guard.c; then
  echo "failed to compile the guard, which needs the packages gcc and libc6-dev: nodes will refuse fenced pods" >&2
  [[ ${CI:-} != true ]]
fi
