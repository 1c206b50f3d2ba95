#!/bin/sh
# Usage: store NAME PORT [REDIS-OPTION...]
# It keeps nothing on disk, because the tutorial's manifest gives it a read-only root and no volume.
name=$1 port=$2
shift 2
echo "This is not $name. It is Keelson's stand-in for the sock shop tutorial: Redis on port $port, with data in memory."
exec redis-server --port "$port" --protected-mode no --save '' --maxmemory 64mb --hz 1 --loglevel warning "$@"
