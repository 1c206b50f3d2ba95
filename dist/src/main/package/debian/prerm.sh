#!/bin/sh
set -e

# During an upgrade the services keep running; postinst restarts them.
if [ "$1" = remove ]; then
  /usr/lib/keelson/lib/system.sh removing
  rm -f /usr/lib/keelson/lib/configured
elif [ "$1" = upgrade ]; then
  /usr/lib/keelson/lib/system.sh upgrading
elif [ "$1" = failed-upgrade ]; then
  # The installed release has failed to save a backup. dpkg would go on if this script of the new release succeeded.
  [ "${KEELSON_BACKUP:-}" = off ]
fi
