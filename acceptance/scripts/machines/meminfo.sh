#!/usr/bin/env bash
# Runs on a machine of namespaces.sh. Replaces its /proc/meminfo with the figures of its cgroup, which the launcher,
# `keelson check` and eviction then see. /run/peak-mib has the highest use without the page cache.
set -euo pipefail

if [[ -e /sys/fs/cgroup/cgroup.procs ]]; then
  cd /sys/fs/cgroup
  limit=memory.max usage=memory.current subtree=
else
  cd /sys/fs/cgroup/memory
  limit=memory.limit_in_bytes usage=memory.usage_in_bytes subtree=total_
fi
peak=0

# Files are overwritten in place with a text of the same length, so that no reader finds them empty.
update() {
  local total used name bytes
  read -r total <$limit
  read -r used <$usage
  while read -r name bytes; do
    [[ $name != "$subtree"active_file && $name != "$subtree"inactive_file ]] || used=$((used - bytes))
  done <<<"$(<memory.stat)"
  ((used <= peak)) || peak=$used
  printf '%-13s %9d kB\n' MemTotal: $((total >> 10)) MemAvailable: $(((total - used) >> 10)) 1<>/run/meminfo
  printf '%9d\n' $((peak >> 20)) 1<>/run/peak-mib
}

update
mount --bind /run/meminfo /proc/meminfo
while sleep 0.25; do update; done &
