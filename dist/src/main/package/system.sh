#!/bin/sh
# What the .deb's maintainer scripts and install.sh do to the machine besides copying files.
#
#   system.sh installed|upgraded|removing
#
#   KEELSON_AOT=off    do not start the training of the AOT caches
#   KEELSON_UNITS=no   leave systemd and the user database alone
set -eu

home=$(readlink -f "$0")
home=${home%/lib/*}
units='keelson-agent.service keelson-server.service keelson-etcd.service'

manages_system() { [ "${KEELSON_UNITS:-}" != no ]; }
has_systemd() { manages_system && [ -d /run/systemd/system ]; }

add_user() {
  getent passwd keelson-etcd >/dev/null ||
    useradd --system --user-group --no-create-home --home-dir /var/lib/keelson-etcd --shell /usr/sbin/nologin \
      keelson-etcd || echo "keelson: could not create the user keelson-etcd, which keelson-etcd.service needs" >&2
}

# A Java process must not outlive its files: it opens jars and starts helper programs long after its own start. Pods keep
# running while the agent restarts. etcd is ready only with a majority, so nothing waits for that.
restart_running() {
  systemctl try-restart keelson-server.service keelson-agent.service || true
  systemctl try-restart --no-block keelson-etcd.service || true
}

# Units stay enabled when the package is removed, so a machine resumes its role when the package is installed again.
start_enabled() {
  for unit in $units; do
    if systemctl --quiet is-enabled "$unit" 2>/dev/null; then
      systemctl start --no-block "$unit" || true
    fi
  done
}

start_training() {
  if [ "${KEELSON_AOT:-}" = off ]; then
    return
  elif has_systemd; then
    systemctl start --no-block keelson-aot.service || true
  else
    (cd / && setsid "$home/lib/train.sh" --background </dev/null >/dev/null 2>&1 &)
  fi
}

stop_training() {
  ! has_systemd || systemctl stop keelson-aot.service 2>/dev/null || true
  "$home/lib/train.sh" --stop || true
}

case ${1:-} in
  installed | upgraded)
    ! manages_system || add_user
    if has_systemd; then
      systemctl daemon-reload || true
      restart_running
      [ "$1" = upgraded ] || start_enabled
    fi
    stop_training
    start_training
    ;;
  removing)
    if has_systemd; then
      if systemctl --quiet is-active keelson-agent.service; then
        echo "keelson: the pods of this node keep running until the next reboot." \
          "To remove them, install Keelson again and run: keelson reset" >&2
      fi
      for unit in $units; do
        systemctl stop "$unit" 2>/dev/null || true
        systemctl reset-failed "$unit" 2>/dev/null || true
      done
    fi
    stop_training
    rm -f "$home"/lib/*.aot "$home"/lib/*.aot.id
    ;;
  *)
    echo "usage: system.sh installed|upgraded|removing" >&2
    exit 2
    ;;
esac
