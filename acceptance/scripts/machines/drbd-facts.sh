#!/usr/bin/env bash
# Checks, in two guests and without Keelson, the behaviour of DRBD on which the class "replicated" relies.
# drbd-facts.sh DIR: DIR is that of guests.sh, whose guests 1 and 2 are off. Prints each fact that holds.
# shellcheck disable=SC2016 # the guests' variables
set -Eeuo pipefail
trap 'echo "failed in lines $LINENO ${BASH_LINENO[*]}: $BASH_COMMAND" >&2' ERR
guests=$(dirname "$(readlink -f "$0")")/guests.sh directory=${1:?give the directory of the guests}

on() { "$guests" "$directory" run "$1" bash -euc "$2"; }
holds() { echo "holds: $*"; }
# await N PATTERN: until /proc/drbd matches.
await() { on "$1" "timeout 120 sh -c 'until grep -qE \"$2\" /proc/drbd; do sleep 0.2; done' || ! cat /proc/drbd >&2"; }
separate() {
  "$guests" "$directory" run hub nft 'table bridge fault { chain c { type filter hook forward priority 0; drop; }; }'
}
reconnect() { "$guests" "$directory" run hub nft delete table bridge fault; }

configure() {
  on "$1" 'cat >/etc/drbd.d/facts.res' <<'END'
resource facts {
  device minor 1; disk /run/disk; meta-disk /run/metadata;
  disk { fencing resource-and-stonith; on-io-error detach; c-max-rate 100M; c-min-rate 0; c-fill-target 1M; }
  net { protocol C; timeout 20; ping-int 3; ping-timeout 10; connect-int 3; verify-alg sha256; max-buffers 8000; }
  handlers { fence-peer "test -e /root/alone && exit 4; exit 1"; }
  on m1 { address 10.0.0.1:7800; }
  on m2 { address 10.0.0.2:7800; }
}
END
  on "$1" 'fallocate -l 64M disk; fallocate -l 2M metadata; drbdmeta --force 1 v08 metadata flex-external create-md; sync'
}

attach() {
  on "$1" 'modprobe drbd; for file in disk metadata; do ln -sf "$(losetup -f --show --direct-io=on $file)" /run/$file; done
    for step in new-resource new-minor attach; do drbdadm $step facts; done; losetup -d $(readlink /run/disk /run/metadata)'
}

# Starts a synchronous write, which creates /run/done-NAME when it is acknowledged.
write() {
  on "$1" "setsid -f sh -c 'echo \$\$ >/run/writer; echo $2 | dd of=/srv/$2 conv=fsync status=none && touch /run/done-$2' \
    >/dev/null 2>&1"
}
acknowledged() { on "$1" "timeout 60 sh -c 'until test -e /run/done-$2; do sleep 0.2; done'"; }
# Only time can show that something does not happen.
blocks() { on "$1" "sleep 3; test ! -e /run/done-$2"; }
received_kib() { on "$1" 'grep -oP "nr:\K\d+" /proc/drbd'; }
checksum() { on "$1" 'dd if=disk iflag=direct bs=4M status=none | cksum'; }
equal() { [[ $(checksum 1) == "$(checksum 2)" ]]; }
readonly in_sync='cs:Connected .* ds:UpToDate/UpToDate'

"$guests" "$directory" up 1 &
"$guests" "$directory" up 2
wait $!
for n in 1 2; do
  configure $n
  attach $n
  on $n 'drbdadm connect facts'
done
await 1 'cs:Connected .* ds:Inconsistent/Inconsistent'
on 1 'drbdadm new-current-uuid --clear-bitmap facts'
await 1 "$in_sync"
on 1 'drbdadm primary facts; mkfs.ext4 -q -Enodiscard /dev/drbd1; mount /dev/drbd1 /srv'
write 1 first
acknowledged 1 first
holds 'ext4 works on DRBD on disk images, and blank copies need no first resynchronisation'

separate
write 1 second
await 1 'ds:UpToDate/DUnknown C s'
blocks 1 second
reconnect
acknowledged 1 second
await 1 "$in_sync"
holds 'writes block when the peer vanishes, and go on when it is back'

separate
write 1 third
await 1 'ds:UpToDate/DUnknown C s'
blocks 1 third
on 1 'touch alone; drbdadm resume-io facts'
acknowledged 1 third
before=$(received_kib 2)
reconnect
await 1 "$in_sync"
(($(received_kib 2) - before < 4096))
holds 'resume-io lets blocked writes go on, and only the changed blocks are resynchronised'

separate
write 1 fourth
acknowledged 1 fourth
await 1 'ds:UpToDate/Outdated C r'
reconnect
await 1 "$in_sync"
on 1 'rm alone; sync'
holds 'a fence-peer handler that exits with 4 lets blocked writes go on'

"$guests" "$directory" cut 1
await 2 'ds:UpToDate/DUnknown'
on 2 'drbdadm primary facts 2>/dev/null || true; grep -q ro:Secondary /proc/drbd'
on 2 'touch alone; drbdadm primary facts; mount /dev/drbd1 /srv; cd /srv; cat first second third fourth >/dev/null'
holds 'after a kill, the other copy has all acknowledged writes, and is promoted only if the handler allows it'

"$guests" "$directory" up 1
attach 1
await 1 'cs:StandAlone .* ds:Consistent/DUnknown'
on 1 'drbdadm connect --discard-my-data facts'
await 2 "$in_sync"
on 2 'rm alone'
(($(received_kib 1) < 60 * 1024))
holds 'a rebooted copy is only Consistent, and a former primary receives its active extents, not the whole disk'

separate
write 2 unacknowledged
await 2 'ds:UpToDate/DUnknown C s'
await 1 'ds:UpToDate/DUnknown'
on 1 'touch alone; drbdadm primary facts; mount /dev/drbd1 /srv'
write 1 fifth
acknowledged 1 fifth
reconnect
await 2 'cs:StandAlone'
blocks 2 unacknowledged
on 2 'drbdsetup detach 1 --force; kill -9 -"$(cat /run/writer)"; drbdsetup resume-io 1
  if dd if=/dev/zero of=/srv/late bs=4k count=1 conv=fsync 2>/dev/null; then exit 1; fi
  timeout 60 sh -c "until umount /srv; do sleep 0.2; done"; drbdsetup down facts; test ! -e /run/done-unacknowledged'
attach 2
on 2 'drbdadm connect --discard-my-data facts'
on 1 'grep -q cs:StandAlone /proc/drbd || drbdadm disconnect --force facts; drbdadm connect facts'
await 1 "$in_sync"
on 1 'rm alone; umount /srv'
equal
holds 'a deposed primary stays blocked, fails its writes once it is detached, and becomes equal to the new one'

on 2 'drbdadm disconnect facts'
await 1 'ds:UpToDate/Outdated C r'
on 2 'touch alone; drbdadm primary facts 2>/dev/null || grep -q "ro:Secondary.* ds:Outdated/" /proc/drbd; rm alone
  grep -q ro:Secondary /proc/drbd'
holds 'a secondary that leaves in order does not block the primary, but marks itself Outdated and cannot be promoted'

for n in 1 2; do on $n 'drbdsetup down facts; drbdmeta --force 1 v08 metadata flex-external create-md'; done
on 2 'rm disk; fallocate -l 64M disk'
on 1 'drbdmeta --force 1 v08 metadata flex-external set-gi 1234567890ABCDE0:0:0:0:1:1'
attach 1
attach 2
on 1 'touch alone; drbdadm primary facts; drbdadm connect facts'
on 2 'drbdadm connect --discard-my-data facts'
await 1 "$in_sync"
equal
holds 'an existing image becomes the source of a blank copy'

for n in 1 2; do
  on $n 'fallocate -l 128M disk; fallocate -l 3M metadata; losetup -c /run/disk; losetup -c /run/metadata'
done
# The device grows only when the peer has replied with its size, and drbdsetup does not wait for that.
on 1 'mount /dev/drbd1 /srv; drbdsetup resize 1 --assume-clean
  timeout 60 sh -c "until [ \$(blockdev --getsize64 /dev/drbd1) = $((128 << 20)) ]; do sleep 0.2; done"
  resize2fs /dev/drbd1 >&2; (($(df -m --output=size /srv | tail -1) > 100)); umount /srv'
await 1 "$in_sync"
equal
holds 'a mounted volume grows'
