#!/usr/bin/env bash
# Process 1 of a node of a local cluster, in namespaces of its own: node.sh NAME DIRECTORY ADDRESS [SHARED...]
# Gives the node what a machine has for itself, then runs the programs in DIRECTORY/services as an init system would:
# again when they exit, with their output in DIRECTORY/log. When it exits, the kernel kills everything in the node.
# SHARED are directories of the machine that the node needs, even where its own /var/lib or /run would hide them.
set -euo pipefail
name=$1 own=$2 address=$3
shift 3
trap exit TERM # a process 1 ignores what it has no trap for, and the cluster may be stopped at any moment
# A power cut. The link goes first, because the kernel would close the node's connections and answer new ones.
trap 'ip link set eth0 down || true; exit' PWR
umask 022
rm -f "${own:?}/discard-pods"

mount -t proc proc /proc
hostname "$name"
declare -A shared
for directory; do
  exec {descriptor}<"$directory"
  shared[$directory]=$descriptor
done

# Of the machine's own files the node sees /etc, and writes to a layer of its own.
mkdir -p "$own"/{etc,work,lib,log/pods,config}
cd "$own"
mount -t overlay -o "lowerdir=/etc,upperdir=$own/etc,workdir=$own/work" overlay /etc
# Pod networks install their programs in /opt/cni/bin. A layer cannot lie inside the directory that it covers.
mkdir -p opt work-opt
for covered in /opt/cni /opt; do
  ! mount -t overlay -o "lowerdir=$covered,upperdir=$own/opt,workdir=$own/work-opt" overlay "$covered" 2>/dev/null || break
done
mkdir -p /etc/keelson
mount --no-canonicalize --bind config /etc/keelson # the machine may belong to another cluster
mount --no-canonicalize --bind lib /var/lib
mount --no-canonicalize --bind log /var/log
mount -t tmpfs -o mode=755 run /run
mkdir /run/{lock,netns}
: >/run/keelson-local-node
mount -t tmpfs -o mode=1777 shm /dev/shm
cd /
for directory; do
  descriptor=${shared[$directory]}
  if [[ ! $directory -ef /proc/$$/fd/$descriptor ]]; then
    mkdir -p "$directory"
    mount --no-canonicalize --rbind "/proc/$$/fd/$descriptor" "$directory"
  fi
  exec {descriptor}<&-
done

[[ -e $own/etc/kubernetes ]] || rm -rf /etc/kubernetes # the machine's static pods
rm -rf /etc/cni/net.d # the machine's own pod networks; the agent writes the node's
printf '127.0.0.1 localhost\n%s %s\n' "$address" "$name" >/etc/hosts
echo "$name" >/etc/hostname
sha256sum <<<"$own" | head -c 32 >/etc/machine-id
rm -f /etc/resolv.conf # may lead to a file in the machine's /run
cat "$own/resolv.conf" >/etc/resolv.conf

# The control groups as this node sees them: its own are the top. Machines have them all in one tree (version 2) or in a
# tree for each controller, some of which are together in one.
umount -R -l /sys
mount -t sysfs sysfs /sys
if grep -q '^[1-9]' /proc/self/cgroup; then
  mount -t tmpfs -o mode=755 cgroup /sys/fs/cgroup
  while IFS=: read -r _ controllers _; do
    [[ -n $controllers ]] || continue
    directory=/sys/fs/cgroup/${controllers#name=}
    mkdir "$directory"
    mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "$directory"
    for controller in ${controllers//,/ }; do
      [[ -e /sys/fs/cgroup/${controller#name=} ]] || ln -s "$controllers" "/sys/fs/cgroup/$controller"
    done
  done </proc/self/cgroup
else
  mount -t cgroup2 cgroup2 /sys/fs/cgroup
fi
mount --make-rshared / # for pods that use mount propagation

# Restarts a program whenever it exits, until SIGTERM.
keep() {
  local child='' stopping=''
  trap 'stopping=yes; kill "$child" 2>/dev/null || true' TERM
  until [[ -n $stopping ]]; do
    "$1" </dev/null >>"$own/log/$(basename "$1").log" 2>&1 &
    child=$!
    [[ -z $stopping ]] || kill "$child" 2>/dev/null || true
    while kill -0 "$child" 2>/dev/null; do wait "$child" || true; done
    [[ -n $stopping ]] || {
      echo "$(date -Is) $(basename "$1") has ended, see $own/log; restarting it"
      sleep 1
    }
  done
}

# The agent goes first: it stops the pods as at the shutdown of a machine, and reports that to the server.
shut_down() {
  if [[ ! -e $own/discard-pods ]]; then
    touch /run/keelson-local-shutdown || true
    kill "$agent" 2>/dev/null || true
    while kill -0 "$agent" 2>/dev/null; do sleep 0.1 || true; done
  fi
  kill "${keepers[@]}" 2>/dev/null || true
}

keepers=() agent=''
for service in "$own"/services/*; do
  keep "$service" &
  keepers+=($!)
  [[ $service != */agent ]] || agent=$!
done
trap shut_down TERM
for keeper in "${keepers[@]}"; do
  while kill -0 "$keeper" 2>/dev/null; do wait "$keeper" || true; done
done
