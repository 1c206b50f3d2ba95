#!/bin/sh
# Usage, as the first process of new mount, UTS and PID namespaces: container.sh DIRECTORY NAME LAYERS MODE COMMAND...
# Runs the command in a root of these layers. MODE is ro or rw; DIRECTORY has the container's file "hosts".
set -eu
directory=$1 name=$2 layers=$3 mode=$4
shift 4
echo "$name" >/proc/sys/kernel/hostname
mkdir "$directory/mount"
mount -t tmpfs tmpfs "$directory/mount"
cd "$directory/mount"
mkdir upper work root
mount -t overlay -o "lowerdir=$layers,upperdir=upper,workdir=work" overlay root
cp ../hosts root/etc/hosts
for device in null zero urandom; do
  : >"root/dev/$device"
  mount --bind "/dev/$device" "root/dev/$device"
done
mount -t proc proc root/proc
mount -o "remount,bind,$mode" root
exec chroot root "$@"
