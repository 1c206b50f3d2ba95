#!/usr/bin/env bash
# guest-um.sh DIR: for guest-disk.sh, writes User-Mode Linux to DIR/kernel, and its modules to DIR/root. Debian's own
# build has no nftables for IPv4, so this compiles one, and keeps it in the user's cache. The source is that of Debian
# unstable: Debian 13's would trace every process, which makes system calls slower.
set -euo pipefail
scripts=$(dirname "$(readlink -f "$0")")
# shellcheck source=scripts/debian.sh
source "$scripts/../../../scripts/debian.sh"
readonly directory=${1:?} settings=$scripts/guest-um.config
built=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/user-mode-linux-$(sha256sum <"$settings" | head -c 8)

build() (
  cd "$1"
  update_private_apt unstable deb
  private_apt download "$(private_apt install --simulate --no-install-recommends linux-source |
    grep -om1 'linux-source-[0-9.]*')"
  dpkg-deb --extract linux-source-*.deb package
  mkdir source
  tar -xf package/usr/src/linux-source-*.tar.xz -C source --strip-components=1
  cd source
  export ARCH=um
  make defconfig
  cat "$settings" >>.config
  make olddefconfig
  if grep ^CONFIG "$settings" | grep -vxFf .config; then
    echo "these lines of $settings have no effect in this release of Linux"
    exit 1
  fi
  make "-j$(nproc)"
  make modules_install INSTALL_MOD_PATH="$1/result/usr"
  mv vmlinux ../result/kernel
  mv ../result "$built"
)

if [[ ! -d $built ]]; then
  echo "compiling User-Mode Linux, which takes about ten minutes; $directory/log has the progress ..." >&2
  mkdir -p "${built%/*}"
  work=$(mktemp -d "$built.XXXXXX")
  trap 'rm -rf "${work:?}"' EXIT
  build "$work" &>"$directory/log"
fi
cp "$built/kernel" "$directory"
cp -r "$built/usr" "$directory/root"
