#!/usr/bin/env bash
# Debian 13 guests, with the commands of namespaces.sh. KEELSON_GUEST_DISK names what guest-disk.sh has built. A guest's
# /mnt is a read-only copy of DIR/share as it was when the guest was started.
# Under qemu, the processor is emulated, and older than any that builds Keelson: code that was compiled for the builder's
# own would crash. User-Mode Linux is a kernel that runs as a process, so programs run on the real processor.
set -euo pipefail
# shellcheck source=acceptance/scripts/machines/hub.sh
source "$(dirname "$(readlink -f "$0")")/hub.sh"
readonly image=${KEELSON_GUEST_DISK:?must name the directory of guest-disk.sh}
# On a guest's one slow processor, Java's optimising compiler costs far more than it saves.
readonly quick_java=systemd.setenv=KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=1

# The number in the file may belong to another process by now.
guest_pid() {
  local pid
  pid=$(cat "$directory/m$1/pid" 2>/dev/null) && grep -qsF "$prefix-$1" "/proc/$pid/cmdline" && echo "$pid"
}

has_ended() { ! guest_pid "$1" >/dev/null; }

# signal NAME N: User-Mode Linux has a process for each of its own, all in one group.
signal() {
  local group
  group=$(ps -o pgid= -p "$(guest_pid "$2")") && kill "-$1" -- "-${group// /}"
}

is_booted() {
  ! has_ended "$1" || fail "m$1 has ended: see $directory/m$1/console"
  (run "$1" systemctl is-active --quiet basic.target) </dev/null 2>/dev/null || { sleep 2 && return 1; }
}

make_disk() {
  mkdir -p "$directory/m$1"
  [[ -e $directory/m$1/disk ]] || cp --sparse=always "$image/disk" "$directory/m$1/disk"
}

# edit N COMMAND...: on this machine's processor, with the disk of a guest that is off as the root directory.
edit() {
  has_ended "$1" || fail "m$1 is running"
  make_disk "$1"
  mkdir -p "$directory/m$1/root"
  # shellcheck disable=SC2016 # the inner shell's arguments
  unshare --mount --net sh -ec 'cd "$1"; mount -o loop disk root; mount --bind ../share root/mnt; shift
    chroot root "$@"; umount -R root' - "$directory/m$1" "${@:2}"
}

# up N [KERNEL-PARAMETER...]
up() {
  local own=$directory/m$1
  has_ended "$1" || return 0
  cut_power "$1"
  make_disk "$1"
  rm -f "$own/share"
  mkfs.ext4 -q -d "$directory/share" "$own/share" 1G >/dev/null
  ip -n "$prefix" tuntap add "m$1" mode tap
  ip -n "$prefix" link set "m$1" master bridge up
  local parameters="rw mitigations=off quiet systemd.hostname=m$1 $quick_java ${*:2}"
  if [[ $(<"$image/kind") == um ]]; then start_user_mode "$1" "$parameters"; else start_qemu "$1" "$parameters"; fi
  await "m$1 to boot (see $own/console)" is_booted "$1"
}

# The guest's memory is a file in TMPDIR. seccomp=on makes system calls much faster, but does not protect the guest's
# kernel from its programs, which a test does not need.
start_user_mode() {
  local own=$directory/m$1
  rm -rf "${own:?}/$prefix-$1"
  # shellcheck disable=SC2086 # the words of the parameters
  TMPDIR=/dev/shm setsid --fork nsenter "--net=/run/netns/$prefix" \
    "$image/kernel" "umid=$prefix-$1" "uml_dir=$own" mem=3072M seccomp=on "ubd0=$own/disk" "ubd1r=$own/share" \
    "vec0:transport=tap,ifname=m$1,mac=02:00:0a:00:00:0$1" con=null con0=null,fd:1 ssl=null root=/dev/ubda $2 \
    </dev/null >"$own/console" 2>&1
  await "m$1 to start (see $own/console)" test -s "$own/$prefix-$1/pid"
  cp "$own/$prefix-$1/pid" "$own/pid"
}

start_qemu() {
  local own=$directory/m$1 qemu console
  if [[ $(<"$image/kind") == arm64 ]]; then
    qemu=(qemu-system-aarch64 -machine virt -cpu cortex-a76) console=ttyAMA0 # the processor of a Raspberry Pi 5
  else
    qemu=(qemu-system-x86_64 -cpu 'qemu64,+sse4.2,+popcnt,+aes,+pclmulqdq,+ssse3,+sse4.1') console=ttyS0
  fi
  nsenter "--net=/run/netns/$prefix" "${qemu[@]}" -name "$prefix-$1" -daemonize -pidfile "$own/pid" \
    -accel tcg,thread=multi -smp 1 -m 3072 \
    -kernel "$image/kernel" -initrd "$image/initrd" \
    -append "root=/dev/vda console=$console $2" \
    -drive "file=$own/disk,format=raw,if=virtio,cache=unsafe" -drive "file=$own/share,format=raw,if=virtio,readonly=on" \
    -netdev "tap,id=lan,ifname=m$1,script=no,downscript=no" \
    -device "virtio-net-pci,netdev=lan,mac=02:00:0a:00:00:0$1,romfile=" \
    -device virtio-rng-pci -display none -serial "file:$own/console"
}

# All commands of a guest share one connection, because a login costs it seconds. A socket's path must be short.
ssh_socket() { echo "/run/$prefix-$1.ssh"; }

run() {
  exec nsenter "--net=/run/netns/$prefix" ssh -F none -i "$image/key" -o BatchMode=yes -o LogLevel=error \
    -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ConnectTimeout=120 -o ServerAliveInterval=60 \
    -o ControlMaster=auto -o ControlPersist=yes -S "$(ssh_socket "$1")" \
    -o KexAlgorithms=curve25519-sha256 "root@10.0.0.$1" "PATH=\$PATH:/mnt/bin $(printf '%q ' "${@:2}")"
}

cut_power() {
  ssh -F none -S "$(ssh_socket "$1")" -O exit "m$1" 2>/dev/null || true
  has_ended "$1" || signal KILL "$1"
  await "m$1 to end" has_ended "$1"
  ip -n "$prefix" link delete "m$1" 2>/dev/null || true
}

case $2 in
  edit) edit "${@:3}" ;;
  await-off) await "m$3 to power off" has_ended "$3" ;;
  freeze) signal STOP "$3" ;;
  thaw) signal CONT "$3" ;;
  *) main "$@" ;;
esac
