#!/bin/sh
set -e

# package.sh replaces the next line with that file.
# shellcheck source=dist/src/main/package/purge.sh
. ./purge.sh

if [ "$1" = purge ]; then
  purge
fi
if { [ "$1" = remove ] || [ "$1" = purge ]; } && [ -d /run/systemd/system ]; then
  systemctl daemon-reload || true
fi
