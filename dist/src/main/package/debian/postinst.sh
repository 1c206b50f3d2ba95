#!/bin/sh
set -e

# dpkg passes the same arguments for an upgrade as for an installation after a removal.
marker=/usr/lib/keelson/lib/configured
if [ "$1" = configure ]; then
  if [ -e $marker ]; then
    /usr/lib/keelson/lib/system.sh upgraded
  else
    /usr/lib/keelson/lib/system.sh installed
    : >$marker
  fi
fi
