#!/usr/bin/env bash
# Builds the disk of the guests of guests.sh: guest-disk.sh DIR DEB [PACKAGE...]. Does nothing if DIR has that disk.
# It is a minimal Debian 13 for the architecture of DEB, with systemd, sshd, curl, and what DEB depends on and
# recommends. So a program that Keelson needs and its package does not name is missing in the guest.
# Each PACKAGE is installed too, with its services disabled. On amd64, such a disk also has the containerd of Debian's
# unstable, as a file in /opt/unstable. With KEELSON_GUEST_KIND=um, the kernel is User-Mode Linux.
set -euo pipefail
directory=$(realpath -m "$1") others=("${@:3}")
needs=$(for field in Depends Recommends; do dpkg-deb -f "$2" $field; done | paste -sd,)
kind=${KEELSON_GUEST_KIND:-$(dpkg-deb -f "$2" Architecture)}
root=$directory/root
readonly system=systemd,systemd-sysv,udev,dbus,procps,apparmor,openssh-server,curl
scripts=$(dirname "$(readlink -f "$0")")
state=$({ cat "$0" "$scripts"/guest-{arm64.sh,um.sh,um.config} && echo "$kind $needs ${others[*]}"; } | sha256sum)
exec 9>"$directory.lock" && flock 9 # test classes that share a disk run side by side
[[ $(cat "$directory/made" 2>/dev/null) != "$state" ]] || exit 0

# install_system PACKAGE: the kernel, or what loads modules.
install_system() {
  # shellcheck disable=SC2016 # the hook's variables
  export INSTALL_OTHERS='
    sed -n "s/ trixie main/ unstable main/p" /etc/apt/sources.list >/etc/apt/sources.list.d/unstable.list
    mkdir /opt/unstable; cd /opt/unstable; apt-get update -qq; apt-get download -qq containerd/unstable
    rm /etc/apt/sources.list.d/unstable.list; apt-get update -qq
    enabled() { find /etc/systemd/system -path "*.wants/*" -printf "%f\n" | sort -u; }
    before=$(enabled)
    apt-get install -qq $OTHERS
    enabled | grep -vxF "$before" | xargs -r systemctl --quiet disable'
  apt-config dump Acquire::http Acquire::Check-Valid-Until >"$directory/apt.conf" # how this machine reaches its mirror
  # shellcheck disable=SC2016
  NEEDS=$needs OTHERS=${others[*]} unshare --mount mmdebstrap --quiet --variant=apt --aptopt="$directory/apt.conf" \
    --keyring=/usr/share/keyrings/debian-archive-keyring.gpg \
    --include="$system,$1" \
    --customize-hook='chroot "$1" apt-get satisfy -qq "$NEEDS" >/dev/null' \
    --customize-hook='[ -z "$OTHERS" ] || chroot "$1" sh -ec "$INSTALL_OTHERS" >/dev/null' trixie "$root"
}

echo 'building the disk of a Debian 13 guest; this takes a few minutes ...' >&2
rm -rf --one-file-system "$directory"
mkdir -p "$directory"
disks=/dev/vd
case $kind in
  arm64)
    "$scripts/guest-arm64.sh" "$directory" "$(printf '%s\n' "$system" "$needs" "${others[@]}" | paste -sd,)"
    ;;
  um)
    install_system kmod
    "$scripts/guest-um.sh" "$directory"
    disks=/dev/ubd
    ;;
  *)
    install_system linux-image-cloud-amd64
    cp "$root"/boot/initrd.img-* "$directory/initrd"
    ;;
esac
echo "$kind" >"$directory/kind"

ssh-keygen -q -t ed25519 -N '' -C guest -f "$directory/key"
install -D -m 600 "$directory/key.pub" "$root/root/.ssh/authorized_keys"
rm -f "$root"/etc/{hostname,resolv.conf} # the kernel's command line names each guest
echo '127.0.0.1 localhost' >"$root/etc/hosts"
printf '%sa / ext4 defaults 0 1\n%sb /mnt ext4 ro 0 0\n' $disks $disks >"$root/etc/fstab"
for number in {1..9}; do
  printf '[Match]\nMACAddress=02:00:0a:00:00:0%s\n[Network]\nAddress=10.0.0.%s/24\nGateway=10.0.0.254\n' \
    "$number" "$number" >"$root/etc/systemd/network/m$number.network"
done
printf '[Manager]\nDefaultDeviceTimeoutSec=infinity\n' |
  install -D -m 644 /dev/stdin "$root/etc/systemd/system.conf.d/slow.conf"
systemctl --root="$root" --quiet enable systemd-networkd
# What only costs time under emulation.
systemctl --root="$root" --quiet mask apt-daily{,-upgrade}.timer ldconfig.service getty.target \
  serial-getty@tty{S,AMA}0.service
find "$root/etc/apparmor.d" -maxdepth 1 -type f ! -name runc ! -name crun -delete
touch "$root"/{etc,var}/.updated

[[ $kind == um ]] || cp "$root"/boot/vmlinuz-* "$directory/kernel"
mkfs.ext4 -q -d "$root" "$directory/disk" 16G
rm -rf --one-file-system "$root"
echo "$state" >"$directory/made"
