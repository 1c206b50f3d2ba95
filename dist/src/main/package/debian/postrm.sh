#!/bin/sh
set -eu

# pack.sh replaces the next line with that file.
# shellcheck source=dist/src/main/package/purge.sh
. ./purge.sh

if [ "$1" = purge ]; then
  [ "${DPKG_MAINTSCRIPT_PACKAGE:-}" = keelson-etcd ] || purge_kubernetes
  # This package's files are gone. If the store is still there, the other package owns its unit and its user now.
  [ -e /usr/lib/keelson/bin/etcd ] || purge_store
fi
if { [ "$1" = remove ] || [ "$1" = purge ]; } && [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
fi
