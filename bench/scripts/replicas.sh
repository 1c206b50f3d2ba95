# shellcheck shell=bash
# ./dev bench replicas: replicated volumes beside plain DRBD and a local volume. Sourced by ./dev, after figures.sh.
# The servers m1 and m2 and the witness m3 are guests with User-Mode Linux, which share this machine's processors.

readonly write_rounds=401 writes_per_round=100 volumes_directory=/var/lib/keelson-agent/volumes

bench_replicas() {
  local machine
  (($# == 0)) || die "./dev bench replicas takes no arguments"
  ((EUID == 0)) || die "the machines of this benchmark need root"
  command -v kubectl >/dev/null || die "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools"
  need_packages busybox:busybox-static zstd:zstd
  need_guest_tools
  need_product
  need_jdk
  # shellcheck disable=SC2034 # install-figures.sh reads it
  site=dist/target/bench-replicas machine_script=guests.sh site_kubectl=outside_kubectl
  export KEELSON_GUEST_DISK=$PWD/$site-disk
  trap 'machines down' EXIT
  say "building the package and starting three guests; all of this takes about 20 minutes"
  install_guests
  start_witnessed_cluster
  figure measurement result
  printf '|%58s|%14s|\n' '' '' | tr ' ' -
  measure_agent
  measure_writes
  outside_kubectl delete pods,pvc --all >/dev/null
  outside_kubectl apply -f - <bench/scripts/replicas.yaml >/dev/null
  time_power_cut secondary Current
  for machine in 1 2; do machines up $machine; done
  time_power_cut primary Primary
  echo
  echo "Targets: at most 20 MB more for ten volumes, at least 0.95 of plain DRBD's writes, and a pause of at most 60 s"
  echo "for the primary and 10 s for the secondary. Real machines have other write rates, so use only the ratios."
}

outside() { machines run hub env "KUBECONFIG=$PWD/$site/admin.conf" "$@"; }

outside_kubectl() { outside kubectl --request-timeout=10s "$@"; }

outside_keelson() { outside "${product:?}/bin/keelson" "$@" "--kubeconfig=$site/admin.conf"; }

install_guests() {
  local machine scripts=acceptance/scripts/machines
  machines down
  mkdir -p "$site/share"
  dist/scripts/package.sh "${product:?}" "$site/packages" amd64 >/dev/null
  mv "$site"/packages/keelson_*.deb "$site/share"
  KEELSON_GUEST_KIND=um $scripts/guest-disk.sh "$KEELSON_GUEST_DISK" "$site"/share/*.deb drbd-utils >&2
  "$product/bin/keelson" images save busybox:1.36 "$site/share/images.tar" 2>/dev/null
  $scripts/package-caches.sh "$site"/packages/keelson_*.tar.gz "$site/caches" &>"$site/log" ||
    die "training failed: $(tail "$site/log")"
  mv "$site"/caches/* "$site/share"
  for machine in 1 2 3; do
    machines edit $machine sh -ec 'KEELSON_AOT=off dpkg --install /mnt/*.deb; cp /mnt/*.aot* /usr/lib/keelson/lib
      install -D -t /var/lib/keelson-agent/images /mnt/images.tar' >/dev/null
    machines up $machine
  done
}

start_witnessed_cluster() {
  local ticket
  ticket=$(on 1 'keelson init --api-virtual-address=10.0.0.100' | sed -n 's/.*keelson join --as=server //p')
  on 2 "keelson join --as=server $ticket" >/dev/null
  on 3 "keelson join --as=witness $ticket" >/dev/null
  on 1 'cat /var/lib/keelson/pki/admin.conf' | sed 's,https://[^:]*,https://10.0.0.100,' >"$site/admin.conf"
}

# start_ten_volumes CLASS: a pod on m1, which has the name of the class. Its claims are CLASS-0 to CLASS-9.
start_ten_volumes() {
  local n mounts='' volumes=''
  {
    for n in {0..9}; do
      echo ---
      echo "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1-$n}, spec: {storageClassName: $1,
        accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}"
      mounts+="{name: v$n, mountPath: /$n},"
      volumes+="{name: v$n, persistentVolumeClaim: {claimName: $1-$n}},"
    done
    echo ---
    echo "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {terminationGracePeriodSeconds: 1, volumes: [$volumes],
      affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100,
        preference: {matchFields: [{key: metadata.name, operator: In, values: [m1]}]}}]}},
      containers: [{name: idle, image: 'busybox:1.36', command: [sleep, 1d], volumeMounts: [$mounts]}]}}"
  } | outside_kubectl create -f - >/dev/null
  wait_for "the pod $1" outside_kubectl wait --for=condition=Ready --timeout=5s "pod/$1"
  [[ $(outside_kubectl get pod "$1" -o 'jsonpath={.spec.nodeName}') == m1 ]] || die "the pod $1 does not run on m1"
}

# shellcheck disable=SC2016 # the guest's commands
idle_agent_kib() {
  sleep "${settle_seconds:?}"
  on 1 'awk "/^Pss:/ { print \$2 }" "/proc/$(systemctl show -P MainPID keelson-agent)/smaps_rollup"'
}

measure_agent() {
  local before after
  start_ten_volumes local
  before=$(idle_agent_kib)
  start_ten_volumes replicated
  after=$(idle_agent_kib)
  figure "agent PSS with ten local volumes" "$((before / 1024)) MB"
  figure "  more with ten replicated ones besides" "$(((after - before) / 1024)) MB"
}

# With DRBD's default settings, on a disk image like Keelson's.
# shellcheck disable=SC2016 # the guests' commands
mount_plain_drbd() {
  local machine
  for machine in 1 2; do
    on $machine 'fallocate -l 64M /plain
      echo "resource plain { device minor 1; disk $(losetup -f --show --direct-io=on /plain); meta-disk internal;
        on m1 { address 10.0.0.1:7700; } on m2 { address 10.0.0.2:7700; } }" >/etc/drbd.d/plain.res
      echo "global { usage-count no; } include \"drbd.d/plain.res\";" >/etc/drbd.conf
      drbdadm create-md plain; drbdadm up plain' &>"$site/log" || die "plain DRBD failed: $(tail "$site/log")"
  done
  on 1 'drbdadm wait-connect plain; drbdadm new-current-uuid --clear-bitmap plain; drbdadm primary plain
    mkfs.ext4 -q -b4096 -Enodiscard,lazy_itable_init=0 /dev/drbd1; mount /dev/drbd1 /srv' >/dev/null
}

# The rounds are short, so that a busy moment of this machine hits all three alike. The two kinds of DRBD take turns in
# going first.
measure_writes() {
  local replicated local_volume
  mount_plain_drbd
  replicated=$volumes_directory/$(outside_kubectl get pvc replicated-0 -o 'jsonpath={.spec.volumeName}')/mnt
  local_volume=$volumes_directory/$(outside_kubectl get pvc local-0 -o 'jsonpath={.spec.volumeName}')
  on 1 "rate() {
      LC_ALL=C dd if=/dev/zero of=\$1/log bs=4k count=$writes_per_round oflag=dsync conv=notrunc 2>&1 |
        awk '/copied/ { print $writes_per_round / \$(NF - 3) }'
    }
    for round in {0..$write_rounds}; do
      ((round % 2)) || plain=\$(rate /srv)
      replicated=\$(rate $replicated)
      ((round % 2 == 0)) || plain=\$(rate /srv)
      echo \$replicated \$plain \$(rate $local_volume)
    done" | tail -n +2 >"$site/rates" # The first round allocates the blocks.
  # shellcheck disable=SC2016 # awk's fields
  {
    figure "synchronous writes of 4 KiB a second, replicated" "$(median_rate %.0f '$1')"
    figure "  ratio to plain DRBD, median of $write_rounds rounds" "$(median_rate %.2f '$1 / $2')"
    figure "    95 % confidence interval" "$(median_interval %.2f '$1 / $2')"
    figure "  ratio to a local volume" "$(median_rate %.2f '$1 / $3')"
  }
  on 1 'umount /srv; drbdadm down plain'
  on 2 'drbdadm down plain'
}

# sorted_rates FORMAT EXPRESSION
sorted_rates() { awk "{ printf \"$1\\n\", $2 }" "$site/rates" | sort -g; }

median_rate() { sorted_rates "$@" | sed -n "$((write_rounds / 2 + 1))p"; }

# Of N rounds, the true median lies within sqrt(N) places of the middle one.
median_interval() {
  sorted_rates "$@" | awk '{ rate[NR] = $1 }
    END { print rate[int((NR + 1) / 2 - sqrt(NR))] " to " rate[int((NR + 1) / 2 + sqrt(NR) + 1)] }'
}

# Only the leader accepts move-leader, so the last command succeeds only if the member leads.
make_leader() {
  local command="keelson-etcdctl move-leader \$(keelson-etcdctl member list | awk -F', ' '\$3 == \"m$1\" { print \$1 }')"
  on $((3 - $1)) "$command" || true
  on "$1" "$command"
}

# has_ticked_since TIME: leaves the ticks in $site/ticks.
has_ticked_since() {
  outside timeout 10 kubectl exec clock-0 -- cat /data/ticks >"$site/ticks" &&
    (($(tail -n 1 "$site/ticks" | cut -d. -f1) > $1))
}

# time_power_cut TITLE STATE: of the machine whose copy has this state. As the worst case, it also leads the store.
time_power_cut() {
  local victim began
  wait_for "a write" has_ticked_since $EPOCHSECONDS
  wait_for "a healthy cluster" outside_keelson status
  victim=$(outside_keelson volumes | grep -oP "\bm\K\d(?= +$2)")
  wait_for "m$victim to lead" make_leader "$victim"
  sleep "${stable_seconds:?}"
  began=$EPOCHSECONDS
  machines cut "$victim"
  sleep "$stable_seconds"
  wait_for "a write after the power cut" has_ticked_since $EPOCHSECONDS
  figure "power cut of the $1 and leader: writes pause" "$(awk -v began=$began \
    '$1 > began && $1 - last > gap { gap = $1 - last } { last = $1 } END { printf "%.1f s", gap }' "$site/ticks")"
}
