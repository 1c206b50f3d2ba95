#!/usr/bin/env bash
# guest-arm64.sh DIR NEEDS: writes DIR/root and DIR/initrd of an arm64 guest, for guest-disk.sh. Its kernel has pages of
# 16 KB, as on a Raspberry Pi 5. The packages' scripts cannot run on this machine, so what a guest needs of them is here.
set -euo pipefail
# shellcheck source=scripts/debian.sh
source "$(dirname "$(readlink -f "$0")")/../../../scripts/debian.sh"
cd "${1:?}"

essential=apt,base-files,base-passwd,bash,bsdutils,coreutils,dash,debianutils,diffutils,dpkg,findutils,grep,gzip,hostname
essential+=,init-system-helpers,libc-bin,mawk,perl-base,sed,tar,util-linux
apt_architecture=arm64 unpack_system trixie "$essential,tiny-initramfs,linux-image-arm64-16k,$2" >log
apt_architecture=arm64 private_apt download busybox-static >>log

for file in passwd group; do cp root/usr/share/base-passwd/$file.master root/etc/$file; done
cp root/usr/share/libc-bin/nsswitch.conf root/etc
: >root/etc/machine-id
ln -s mawk root/usr/bin/awk
rmdir root/var/{run,lock}
ln -s ../run ../run/lock root/var
for program in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "root/usr/sbin/$program"; done
cat root/usr/share/ca-certificates/mozilla/* >root/etc/ssl/certs/ca-certificates.crt
: >root/etc/ssh/sshd_config
ssh-keygen -q -t ed25519 -N '' -C guest -f root/etc/ssh/ssh_host_ed25519_key
SYSTEMCTL_SKIP_SYSV=1 systemctl --root="$PWD/root" --quiet enable ssh
# Debian 12's systemd-sysusers does not know the "!" that locks an account.
sed 's/^u!/u/' root/usr/lib/sysusers.d/*.conf | systemd-sysusers --root="$PWD/root" - 2>>log

release=$(ls root/usr/lib/modules)
rm -r root/usr/lib/modules/*/kernel/{sound,drivers/{gpu,media,net/{ethernet,wireless}}} # depmod would read them all
depmod --basedir root "$release"
dpkg-deb --extract busybox-static_*.deb early
mkdir early/{dev,root,modules}
modprobe --dirname root --set-version "$release" --show-depends --all virtio_{pci,blk} crc32c_generic ext4 |
  awk '$1 == "insmod" && !seen[$2]++ { print 100 + NR, $2 }' |
  while read -r number module; do xz --decompress <"$module" >"early/modules/$number.ko"; done
install -m 755 /dev/stdin early/init <<'END'
#!/usr/bin/busybox sh
for module in /modules/*; do busybox insmod $module; done
busybox mount -t devtmpfs dev /dev
busybox mount -t ext4 /dev/vda /root
exec busybox switch_root /root /sbin/init
END
(cd early && find . | busybox cpio -o -H newc) >initrd
rm -r early archives lists busybox-static_*.deb
