# shellcheck shell=sh disable=SC2016,SC2154 # it writes scripts; the test sets kind and sources
# A machine in the directory DPKG_ROOT for UpgradeScriptTest, with the real dpkg and install.sh and a fake systemd.
set -eu
cd "${DPKG_ROOT:?}"
home=$DPKG_ROOT/usr/lib/keelson
work=$DPKG_ROOT/var/lib/keelson-upgrade

script() {
  mkdir -p "${1%/*}"
  printf '#!/bin/sh\n%s\n' "$2" >"$1"
  chmod 755 "$1"
}

# Installs version 1.0 by hand, and deletes its package.
set_up() {
  mkdir -p run etc/systemd/system var/lib/dpkg/updates
  touch var/lib/dpkg/status
  for idle in sleep ldconfig start-stop-daemon; do script fake/$idle :; done
  script fake/sync '[ "$1" = -f ]' # without it, some implementations flush the whole machine
  script fake/id 'echo 1000'
  script fake/selinuxenabled false
  script fake/journalctl 'echo no such class'
  script fake/dpkg 'exec /usr/bin/dpkg --root="$DPKG_ROOT" --log=/dev/null --force-not-root,script-chrootless "$@"'
  script fake/dpkg-query 'exec /usr/bin/dpkg-query --admindir="$DPKG_ROOT/var/lib/dpkg" "$@"'
  script fake/systemctl 'case $* in
    *ActiveState*agent*) echo active ;;
    *MainPID*) echo 7 ;;
    *NRestarts*) if "$DPKG_ROOT/usr/lib/keelson/bin/keelson" agent >/dev/null; then echo 0; else echo 3; fi ;;
    start*agent*) "$DPKG_ROOT/usr/lib/keelson/bin/keelson" --version >"$DPKG_ROOT/running" ;;
  esac'
  fetch 1.0
  if [ "$kind" = deb ]; then dpkg -i "$work/fetched/package"; else build/usr/lib/keelson/install.sh --prefix=usr; fi
  rm -r "$work" build
}

# fetch VERSION [LAUNCHER [MAINTAINER-SCRIPTS [DEPENDS]]]
fetch() {
  rm -rf build
  tree=build/usr/lib/keelson
  script $tree/bin/keelson "${2:-:}; echo $1"
  for file in runtime/bin/java lib/train.sh "lib/keelson-base-$1.jar" share/man/a share/zsh/a share/bash-completion/a \
    share/systemd/a.service; do
    script "$tree/$file" :
  done
  cp "$sources"/upgrade*.sh $tree/lib
  mkdir -p "$work/fetched" build/etc
  if [ "$kind" = deb ]; then
    for name in prerm postinst postrm; do script build/DEBIAN/$name "${3:-:}"; done
    echo "shipped $1" >build/etc/settings
    cp -a build/etc $tree/share
    echo /etc/settings >build/DEBIAN/conffiles
    printf '%s\n' 'Package: keelson' "Version: $1" 'Architecture: all' 'Maintainer: m' ${4:+"Depends: $4"} \
      'Description: d' >build/DEBIAN/control
    dpkg-deb --root-owner-group -Zgzip --build build "$work/fetched/package" >/dev/null
  else
    script $tree/lib/system.sh "${3:-:} # upgrading)"
    install -m 755 "$sources/install.sh" $tree
    tar -czf "$work/fetched/package" -C build/usr/lib keelson
  fi
}

upgrade() { sh "$home/lib/upgrade.sh" "$@"; }

# As systemd would. A package's script cuts the power with: kill -9 $UNIT $PPID
run_unit() { sh -c 'UNIT=$$ exec sh "$0" run' "$work/job/upgrade.sh" || true; }

# order ID VERSION [SOURCE]
order() {
  upgrade start "$1" "$2" "${3:-fetched}"
  run_unit
}

outcome() {
  cat "$work/state"
  upgrade describe 7
  echo "running=$(cat running)"
  echo "units=$(ls etc/systemd/system)"
}
