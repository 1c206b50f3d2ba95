#!/bin/bash
# Process 1 of the node image: keelson-node init|join [ARGUMENT...]. Sets the machine up with that command of keelson,
# and then does the work of the systemd units. Any other command of keelson is only run.
set -euo pipefail
readonly state=/var/lib/keelson-node config=/etc/keelson/config.yaml token=/join/token

say() { echo "keelson-node: $*" >&2; }
die() {
  say "$@"
  exit 1
}

[[ ${1:-} =~ ^(init|join)$ && ! " $* " =~ \ (-h|--help)\  ]] || exec keelson "$@"
if [[ -z ${KEELSON_NODE_UNSHARED:-} ]]; then
  [[ -w /proc/sys/net/ipv4/ip_forward ]] || die "a node needs a privileged container; add --privileged to docker run"
  [[ " $*" != *" --data-dir"* ]] || die "--data-dir is not supported in a container; mount a volume at /var instead"
  [[ ! -e /sys/class/net/docker0 ]] || die "a node would change the host's network; remove --network=host"
  KEELSON_NODE_UNSHARED=yes exec unshare --cgroup "$0" "$@"
fi

# shellcheck source=dist/src/main/node-image/container.sh
source /usr/local/lib/container.sh

declare -A pids=()

# Bash delays a trap until a command in the foreground has ended.
interruptibly() {
  "$@" &
  wait $!
}

# The rest of the output has the server token, which does not belong in Docker's log.
quietly() { "$@" | sed -u '/^systemd is not running/,$d'; }

is_server() { [[ -e /var/lib/keelson/settings.sha256 ]]; }
is_node() { [[ -e /var/lib/keelson-agent/settings.sha256 ]]; }
has_joined() { compgen -G '/var/lib/keelson-agent/pki/*.kubeconfig' >/dev/null; }

# Docker may give a container another address at each start. A node needs no token for that, and its own may have expired.
follow_address() {
  local addresses
  addresses=$(ip -o address show scope global | awk '{ print $4 }' | sort)
  if [[ -e $config && $addresses != "$(cat $state/addresses)" ]]; then
    say "the container's address has changed"
    if [[ $1 == join ]] && is_server; then quietly keelson rejoin "${@:2}"; else KEELSON_JOIN='' quietly keelson rejoin; fi
  fi
  echo "$addresses" >$state/addresses
}

# The file may be from the server's previous start, so it is read again for each attempt.
join_with_shared_token() {
  say "waiting for the server to write $token"
  until [[ -s $token ]]; do sleep 1; done
  until KEELSON_JOIN=$(<$token) quietly keelson "$@"; do sleep 5; done
}

set_up() {
  follow_address "$@"
  if [[ $1 == join && -d /join ]] && ! has_joined; then
    join_with_shared_token "$@"
  else
    quietly keelson "$@"
  fi
}

# The URL has the server's name, by which nodes find it at any address.
share_token() {
  kubeconfig >/dev/null || true
  umask 077
  until keelson token "--server=https://$HOSTNAME:6443" >$token.new; do sleep 5; done
  mv $token.new $token
}

start() {
  env -u KEELSON_JOIN -u KUBECONFIG keelson "$1" --config=$config &
  pids[$1]=$!
  # When memory runs out, the kernel kills pods first.
  [[ $1 != server ]] || echo -900 2>/dev/null >/proc/$!/oom_score_adj || true
}

supervise() {
  local program status
  while :; do
    for program in "${!pids[@]}"; do
      ! kill -0 "${pids[$program]}" 2>/dev/null || continue
      status=0
      wait "${pids[$program]}" || status=$?
      [[ $program:$status != server:0 ]] || shut_down # it was removed from its cluster
      say "the $program exited with code $status; restarting it"
      sleep 2
      start "$program"
      continue 2
    done
    wait -n "${pids[@]}" || true
  done
}

# The file makes the agent stop its pods, which may still need the server.
shut_down() {
  local program
  trap '' TERM INT
  : >/run/keelson-local-shutdown
  for program in agent server; do
    if kill "${pids[$program]:-}" 2>/dev/null; then wait "${pids[$program]}" || true; fi
  done
  exit 0
}

trap shut_down TERM INT
mkdir -p $state/config /var/log
[[ -e /var/run ]] || ln -s ../run /var/run # Docker does not fill a directory of the host from the image
exec 9>$state/lock
flock --nonblock 9 || die "another container uses this volume; give each its own volume at /var"
[[ -s $state/machine-id ]] || tr -d - </proc/sys/kernel/random/uuid >$state/machine-id
mount_cgroups
mount_directories
create_loop_devices || echo "Warning: cannot create loop devices; claims of the class local-sized may fail" >&2
expose_docker_dns
interruptibly set_up "$@"

export KEELSON_BACKUP_INTERVAL=${KEELSON_BACKUP_INTERVAL:-6h}
! is_server || start server
! is_node || start agent
((${#pids[@]})) || die "found no data in /var/lib; remove data-dir from the configuration"
if [[ $1 == init && -d /join ]]; then share_token & fi
supervise
