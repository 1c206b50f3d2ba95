#!/bin/sh
set -e

# During an upgrade the services keep running; postinst restarts them.
if [ "$1" = remove ]; then
  /usr/lib/keelson/lib/system.sh removing
  rm -f /usr/lib/keelson/lib/configured
fi
