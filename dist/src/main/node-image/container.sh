# shellcheck shell=bash
# Prepares a privileged container for running pods. Sourced by the entry point, in a new cgroup namespace.

# Docker keeps /run across a restart, with stale sockets and process ids.
mount_directories() {
  mount -t tmpfs -o mode=755 run /run
  mount -o remount,bind,rw /sys
  mount --make-rshared /
}

# A container has only the devices that existed at its start, but the kernel adds a loop device for each disk image.
create_loop_devices() {
  local number
  [[ -e /dev/loop-control ]] || mknod -m 600 /dev/loop-control c 10 237 || return
  for number in {0..255}; do
    [[ -e /dev/loop$number ]] || mknod -m 600 "/dev/loop$number" b 7 "$number" || return
  done
}

# Mounted anew, each hierarchy begins at the container's cgroup. So pods count against its limits, and nodes on one host
# do not delete each other's cgroups.
mount_cgroups() {
  umount --recursive --lazy /sys/fs/cgroup
  if grep -q '^[1-9][0-9]*:[^:]*\bcpu\b' /proc/self/cgroup; then mount_cgroups_v1; else mount_cgroups_v2; fi
}

mount_cgroups_v1() {
  local controllers name
  mount -t tmpfs -o mode=755 cgroup /sys/fs/cgroup
  while IFS=: read -r _ controllers _; do
    [[ -n $controllers ]] || continue
    mount --mkdir -t cgroup -o "${controllers/#name=/none,name=}" cgroup "/sys/fs/cgroup/${controllers#name=}"
    for name in ${controllers//,/ }; do
      [[ -e /sys/fs/cgroup/${name#name=} ]] || ln -s "$controllers" "/sys/fs/cgroup/$name"
    done
  done </proc/self/cgroup
}

# Only a cgroup without processes can pass controllers on. Until it does, "docker exec" can add processes to it.
mount_cgroups_v2() {
  local top=/sys/fs/cgroup controllers pid
  mount -t cgroup2 cgroup2 $top
  mkdir -p $top/node
  read -ra controllers <$top/cgroup.controllers
  for _ in {1..100}; do
    for pid in $(<$top/cgroup.procs); do echo "$pid" 2>/dev/null >$top/node/cgroup.procs || true; done
    ! echo "${controllers[*]/#/+}" 2>/dev/null >$top/cgroup.subtree_control || return 0
    sleep 0.1
  done
  die "cannot enable the cgroup controllers ${controllers[*]}; use a Docker daemon that runs as root"
}

# Docker's DNS server listens on random ports of a loopback address, which pods cannot reach. It gets a second address.
expose_docker_dns() {
  local docker=127.0.0.11 address=169.254.0.53 rules
  grep -qxF "nameserver $docker" /etc/resolv.conf || return 0
  rules=$(ss -Hlntu src $docker | awk -v to=$address '{ print "ip daddr", to, $1, "dport 53 dnat to", $5 ";" }')
  sysctl -qw net.ipv4.conf.all.route_localnet=1
  nft -f - <<END
table ip docker-dns {
  chain prerouting { type nat hook prerouting priority -110; $rules }
  chain output { type nat hook output priority -110; $rules }
}
END
  sed "s/^nameserver $docker/nameserver $address/" /etc/resolv.conf >/run/resolv.conf
  mount --bind /run/resolv.conf /etc/resolv.conf
}
