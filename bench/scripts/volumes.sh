# shellcheck shell=bash
# ./dev bench volumes: backups and moves of an idle volume, with the default settings. Sourced by ./dev, after figures.sh.
# The server m1 and the node m2 share this machine's processors and disk. The volume starts on m1.

bench_volumes() {
  local gigabytes
  (($#)) || set -- 1 10
  mkdir -p dist/target
  for gigabytes; do
    [[ $gigabytes =~ ^[1-9][0-9]{0,3}$ ]] || die "'$gigabytes' is not a number of gigabytes; see ./dev help"
    (($(df --output=avail -BG dist/target | tr -dc 0-9) >= 3 * gigabytes + 5)) ||
      die "a volume of $gigabytes GB needs $((3 * gigabytes + 5)) GiB of free space in dist/target"
  done
  ((EUID == 0)) || die "the machines of this benchmark need root"
  command -v kubectl >/dev/null || die "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools"
  need_packages /lib/systemd/systemd:systemd zstd:zstd "${node_packages[@]:?}"
  need_jdk
  site=dist/target/bench-volumes
  trap 'machines down' EXIT
  machines down
  say "building and installing the package"
  install_template
  [[ ${KEELSON_AOT:-} == off ]] || train_template
  for gigabytes; do
    say "starting two machines, and writing $gigabytes GB"
    start_volume_machines
    fill_volume "$gigabytes"
    echo
    figure "$gigabytes GB in $((gigabytes * 100000)) files, $(restic version | cut -d' ' -f1,2)" result
    printf '|%58s|%14s|\n' '' '' | tr ' ' -
    time_volume
    machines cut 2
    machines cut 1
  done
  echo
  echo "Targets for 1 GB: a backup takes at most 1.2 times as long as plain restic, and the pod pauses for at most"
  echo "5 s in a backup and 15 s in a move. Memory is that of the largest process, sampled once a second."
}

# The pod appends the time to a file that both machines have, so a gap in that file is a pause.
start_volume_machines() {
  local machine ticket
  : >"$site/share/ticks"
  cp bench/scripts/volumes.yaml "$site/share"
  for machine in 1 2; do
    boot_new $machine
    on $machine 'install -D -t /var/lib/keelson-agent/images /mnt/images.tar
      systemd-run --quiet sh -c "while sleep 1; do ps -eww -o rss= -o comm= -o args=; done >>/mnt/memory"'
  done
  ticket=$(on 1 'keelson init' | sed -n 's/.*keelson join \([^- ]\)/\1/p')
  on 1 '/mnt/kubectl apply -f /mnt/volumes.yaml; /mnt/kubectl rollout status --timeout=5m deployment idle' >/dev/null
  on 2 "keelson join $ticket" >/dev/null
}

# fill_volume GB: random content, which neither compresses nor repeats.
fill_volume() {
  on 1 "cd /var/lib/keelson-agent/volumes/pvc-*
    for n in {1..${1}00}; do mkdir \$n; head -c 10000000 /dev/urandom | split -a 3 -b 10000 - \$n/; done"
}

time_volume() {
  local plain took
  local restic='RESTIC_PASSWORD=bench restic --quiet --repo /mnt/volumes/plain'
  local save='keelson backup save --backup-volumes=all --backup-volumes-repository=/mnt/volumes'
  on 1 'mkdir /mnt/volumes'
  time_on_volume "plain restic, init and backup" "$restic init; $restic backup /var/lib/keelson-agent/volumes/pvc-*"
  plain=$took
  on 1 'rm -r /mnt/volumes/plain'
  time_on_volume "keelson backup save, including the store" "$save"
  figure "  ratio to plain restic" "$(awk -v ours="$took" -v plain="$plain" 'BEGIN { printf "%.2f", ours / plain }')"
  time_on_volume "keelson backup save, nothing changed" "$save"
  on 1 'rm -r /mnt/volumes'
  time_on_volume "keelson volumes move" 'keelson volumes move idle m2'
}

# time_on_volume TITLE SCRIPT: prints its time, pause and memory, and sets took.
time_on_volume() {
  local began first name megabytes
  sync -f "$site"
  : >"$site/share/memory"
  first=$(wc -l <"$site/share/ticks") began=$EPOCHREALTIME
  on 1 "$2" >"$site/log" 2>&1 || die "$1 failed: $(tail "$site/log")"
  took=$(since "$began")
  on 1 'read -r -t 300 < <(tail -n 0 -f --pid=$$ /mnt/ticks)' || die "the pod does not run after $1"
  figure "$1" "$took"
  figure "  longest pause of the pod" "$(tail -n "+$first" "$site/share/ticks" |
    awk 'NR > 1 && $1 - last > gap { gap = $1 - last } { last = $1 } END { printf "%.1f s", gap }')"
  awk '{ name = / agent --config/ ? "the agent" : $2 }
    name ~ /^(the agent|restic|rsync)$/ && $1 > most[name] { most[name] = $1 }
    END { for (name in most) print int(most[name] / 1024), name }' "$site/share/memory" | sort -k2 |
    while read -r megabytes name; do figure "  peak RSS of $name" "$megabytes MB"; done
}
