#!/bin/sh
# Runs a command, or a shell, in a node of a local cluster: enter.sh DIRECTORY CLUSTER PRODUCT NODE [COMMAND...]
# Scripts call this hundreds of times, so it starts no process that it can do without.
directory=$1 cluster=$2 product=$3 node=$4
shift 4

# A pid file outlives its process, and the number may be another's by now.
init='' pid=''
{
  read -r pid <"$directory/$node.pid" && while read -r line; do
    case $line/ in *"/$cluster-$node/"*) read -r init _ <"/proc/$pid/task/$pid/children" ;; esac
  done <"/proc/$pid/cgroup"
} 2>/dev/null
if [ -z "$init" ]; then
  echo "$node is not running: ${KEELSON_UP:-keelson up} starts it" >&2
  exit 1
fi

for group in "/sys/fs/cgroup/$cluster-$node" /sys/fs/cgroup/*/"$cluster-$node"; do
  [ ! -d "$group/system" ] || group=$group/system # with cgroup v2, a group that has children takes no process
  [ ! -d "$group" ] || echo $$ >"$group/cgroup.procs" || exit
done

[ $# -gt 0 ] || set -- bash --norc
# The node's own sudo, crictl and docker take precedence over the machine's only in `keelson lab`.
PATH="${KEELSON_LAB:+$directory/node-bin:}$PATH:/usr/sbin:/sbin:$product/bin:$directory/node-bin"
export KUBECONFIG="$directory/m${node#node}.kubeconfig" PATH PS1="$node# "
export CONTAINERD_ADDRESS=/run/keelson/containerd/containerd.sock CONTAINERD_NAMESPACE=k8s.io
# nsenter waits for the command, but forwards no signal to it.
exec nsenter --target "$init" --net --mount --pid --uts --ipc --cgroup --wd=/ -- setpriv --pdeathsig TERM -- "$@"
