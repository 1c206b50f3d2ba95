#!/bin/sh
# What the .deb's maintainer scripts and install.sh do to the machine besides copying files.
#
#   system.sh upgrading|installed|upgraded|removing
#
#   KEELSON_AOT=off      do not start the training of the AOT caches
#   KEELSON_BACKUP=off   do not save a backup before an upgrade
#   KEELSON_RESTART=off  start and restart nothing, because upgrade.sh does that
#   KEELSON_UNITS=no     leave systemd and the user database alone
set -eu

home=$(readlink -f "$0")
home=${home%/lib/*}

# The package keelson-etcd has only the store.
has_kubernetes() { [ -e "$home/bin/keelson" ]; }

units=keelson-etcd.service
! has_kubernetes || units="keelson-agent.service keelson-server.service $units"

manages_system() { [ "${KEELSON_UNITS:-}" != no ]; }
has_systemd() { manages_system && [ -d /run/systemd/system ]; }

add_user() {
  getent passwd keelson-etcd >/dev/null ||
    useradd --system --user-group --no-create-home --home-dir /var/lib/keelson-etcd --shell /usr/sbin/nologin \
      keelson-etcd || echo "keelson: could not create the user keelson-etcd, which keelson-etcd.service needs" >&2
}

# allows ACTION UNIT: under dpkg, the administrator's policy decides. deb-systemd-invoke queries it in the same way, but
# cannot restart a unit without waiting for it.
allows() {
  [ -n "${DPKG_MAINTSCRIPT_PACKAGE:-}" ] && [ -x /usr/sbin/policy-rc.d ] || return 0
  verdict=0
  /usr/sbin/policy-rc.d "$2" "$1" || verdict=$?
  [ "$verdict" = 101 ] || return 0
  if [ "$1" = start ] || systemctl --quiet is-active "$2"; then
    echo "keelson: policy-rc.d forbids the $1 of $2; when you are ready, run: systemctl $1 $2" >&2
  fi
  return 1
}

# A Java process must not outlive its files: it opens jars and starts helper programs long after its own start. Pods keep
# running while the agent restarts.
restart_running() {
  set --
  for unit in keelson-server.service keelson-agent.service; do
    ! has_kubernetes || ! allows restart "$unit" || set -- "$@" "$unit"
  done
  [ $# = 0 ] || systemctl try-restart "$@" || true
  ! allows restart keelson-etcd.service || restart_member
}

# Waits, so that a loop over the machines stops one member at a time. The wait has a limit, because a member is ready
# only with a majority. The restart goes on after it.
restart_member() {
  timeout 60 systemctl try-restart keelson-etcd.service ||
    echo "keelson: keelson-etcd is not ready after its restart; see journalctl -u keelson-etcd. Upgrade the next" \
      "machine only when this one is healthy, or the cluster may lose its majority" >&2
}

# Units stay enabled when the package is removed, so a machine resumes its role when the package is installed again.
start_enabled() {
  for unit in $units; do
    if systemctl --quiet is-enabled "$unit" 2>/dev/null && allows start "$unit"; then
      systemctl start --no-block "$unit" || true
    fi
  done
}

start_training() {
  if [ "${KEELSON_AOT:-}" = off ]; then
    return
  elif has_systemd; then
    ! allows start keelson-aot.service || systemctl start --no-block keelson-aot.service || true
  else
    (cd / && setsid "$home/lib/train.sh" --background </dev/null >/dev/null 2>&1 &)
  fi
}

stop_training() {
  ! has_systemd || systemctl stop keelson-aot.service 2>/dev/null || true
  "$home/lib/train.sh" --stop || true
}

# Tells "upgraded" that "upgrading" has run. The .deb of a release without backups does not run it.
backed_up=/run/keelson-upgrade-backed-up

back_up() {
  [ "${KEELSON_BACKUP:-}" != off ] && manages_system && has_kubernetes && [ -e /etc/keelson/config.yaml ] || return 0
  "$home/bin/keelson" backup save --before-upgrade
}

# The server still runs the old release, so the new one has not touched its data.
back_up_late() {
  [ -e $backed_up ] || back_up ||
    echo "keelson: the backup before the upgrade failed, and the files are already replaced;" \
      "correct the cause above, and run: keelson backup save" >&2
  ! manages_system || rm -f $backed_up
}

case ${1:-} in
  upgrading)
    if ! back_up; then
      echo "keelson: the backup before the upgrade failed, so nothing was upgraded; correct the cause above," \
        "or set KEELSON_BACKUP=off to upgrade without a backup" >&2
      exit 1
    fi
    ! manages_system || touch $backed_up 2>/dev/null || true
    ;;
  installed | upgraded)
    [ "$1" = installed ] || back_up_late
    ! manages_system || add_user
    if has_systemd && [ "${KEELSON_RESTART:-}" != off ]; then
      systemctl daemon-reload || true
      restart_running
      [ "$1" = upgraded ] || start_enabled
    fi
    stop_training
    start_training
    ;;
  removing)
    ! manages_system || ! has_kubernetes || "$home/lib/upgrade.sh" forget || true
    if has_systemd; then
      if has_kubernetes && systemctl --quiet is-active keelson-agent.service; then
        echo "keelson: the pods of this node keep running until the next reboot." \
          "To remove them, install Keelson again and run: keelson reset" >&2
      fi
      for unit in $units; do
        ! allows stop "$unit" || systemctl stop "$unit" 2>/dev/null || true
        systemctl reset-failed "$unit" 2>/dev/null || true
      done
    fi
    stop_training
    rm -f "$home"/lib/*.aot "$home"/lib/*.aot.*
    ;;
  *)
    echo "usage: system.sh upgrading|installed|upgraded|removing" >&2
    exit 2
    ;;
esac
