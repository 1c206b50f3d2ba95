# shellcheck shell=bash
# ./dev bench outages: the same faults and requests for Keelson and for Kubernetes. Sourced by ./dev, after figures.sh.

# shellcheck source=bench/scripts/outage-clusters.sh
source bench/scripts/outage-clusters.sh

readonly stable_seconds=20 short_patience=60
readonly outage_rows=(
  'power cut: requests through the other nodes stop failing'
  'power cut: a Deployment whose only pod was there serves again'
  "power cut: a StatefulSet's pod serves its volume from elsewhere"
  'boot without a server: the node serves from its pod'
  'one server has 100 MiB free: writes stop failing')

outages_help() {
  cat <<END
Usage: ./dev bench outages [--only=keelson|kubernetes] [--patience=SECONDS]
       ./dev bench outages --seed=N [--minutes=M] [--witness] [OPTION ...]

The first form measures recovery from outages on three machines, each a server and a node. The machines are namespaces
on a private network. Requires root, and takes about 20 minutes.

  --only=SIDE          Measure only keelson or kubernetes (default: both, one after the other).
  --patience=SECONDS   Time to wait for recovery from the power cut (default: 400; Kubernetes needs about 350).
                       The other faults get at most $short_patience.

With KEELSON_AOT=off, Keelson runs without AOT caches, which saves three minutes of training.

END
  run_campaign --help
}

run_campaign() {
  is_built bench/target/built || { rm -rf bench/target/maven-status && assemble dist,bench && touch bench/target/built; }
  need_jdk
  exec bench/run campaign "$@"
}

bench_campaign() {
  local why files
  [[ ! " $* " =~ \ (--print\ |--judge=) ]] || run_campaign "$@"
  (run_campaign "$@" --print) >&2 || exit
  why=$(nodes_possible) || die "cannot start real nodes: $why"
  command -v kubectl >/dev/null || die "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools"
  need_packages /lib/systemd/systemd:systemd curl:curl cc:gcc /usr/include/stdio.h:libc6-dev xfs_io:xfsprogs \
    mkfs.ext4:e2fsprogs dpkg-deb:dpkg busybox:busybox-static zstd:zstd
  [[ " $* " != *' --deb='* ]] || run_campaign "$@"
  need_jdk
  say "building the package ..."
  files=$(dist/scripts/package.sh "${product:?}" dist/target/packages)
  run_campaign "$@" "--deb=$(grep '/keelson_[^/]*\.deb$' <<<"$files")"
}

bench_outages() {
  local sides=(keelson kubernetes) patience=400 word side why
  local -A titles results
  for word; do
    [[ $word != -h && $word != --help ]] || outages_help
  done
  [[ ! " $*" =~ \ --(seed|plan|episode|judge)= ]] || bench_campaign "$@"
  for word; do
    case $word in
      --only=keelson | --only=kubernetes) sides=("${word#*=}") ;;
      --patience=*) patience=${word#*=} ;;
      *) die "unknown option '$word'; see ./dev bench outages --help" ;;
    esac
  done
  [[ $patience =~ ^[1-9][0-9]{0,4}$ ]] || die "--patience must be a number of seconds from 1 to 99999, not '$patience'"
  why=$(nodes_possible) || die "cannot start real nodes: $why"
  need_packages /lib/systemd/systemd:systemd zstd:zstd curl:curl pgrep:procps
  need_product
  need_jdk
  for side in "${sides[@]}"; do "find_$side"; done
  site=dist/target/bench-outages
  [[ ! -e $site ]] ||
    die "another run uses $site; if it was killed, run: acceptance/scripts/machines/namespaces.sh $site down"
  trap end_outages EXIT
  for side in "${sides[@]}"; do
    mkdir -p $site/share/{bin,volume}
    "${product:?}/bin/keelson" images save busybox:1.36 "$site/share/busybox.tar"
    "start_$side"
    deploy_applications
    lose_machine
    fill_disk
    boot_alone
    machines down
  done
  outage_table
}

end_outages() {
  local job
  for job in $(jobs -pr); do kill "$job" 2>/dev/null || true; done
  wait
  machines down
}

progress() { printf '[%d:%02d] %s: %s\n' $((SECONDS / 60)) $((SECONDS % 60)) "$side" "$*" >&2; }

kubectl_on_m1() { machines run 1 kubectl --kubeconfig=/mnt/admin.conf "$@"; }

hub_curl() { machines run hub curl -q -fsS --noproxy '*' -o /dev/null "$@"; }

# serves PORT MACHINE...
serves() {
  local machine
  for machine in "${@:2}"; do hub_curl -m 1 "http://10.0.0.$machine:$1/" || return; done
}

# accepts_write TOKEN
accepts_write() {
  hub_curl -m 2 --cacert "$site/share/ca.crt" -X PATCH -H "Authorization: Bearer $1" \
    -H 'Content-Type: application/merge-patch+json' -d "{\"data\": {\"time\": \"$EPOCHREALTIME\"}}" \
    "https://$api_address:6443/api/v1/namespaces/default/configmaps/writes"
}

milliseconds() { echo $((${EPOCHREALTIME//[.,]/} / 1000)); }

# recovery BEGAN PATIENCE REQUEST...: prints the time until the response after which none fails for $stable_seconds.
recovery() {
  local began=$1 limit=$2 recovered=0 now=0 status
  until [[ -n $recovered ]] && ((now - recovered >= stable_seconds * 1000)); do
    status=0
    "${@:3}" 2>/dev/null || status=$?
    now=$(($(milliseconds) - began))
    if ((status == 0)); then recovered=${recovered:-$now}; else recovered=''; fi
    if ((${recovered:-$now} > limit * 1000)); then
      echo "over $limit s"
      return
    fi
    sleep 0.2
  done
  if ((recovered == 0)); then echo "none failed"; else echo "$((recovered / 1000)).$((recovered % 1000 / 100)) s"; fi
}

# record ROW RESULT
record() {
  results[$side,$1]=${2:?}
  progress "${outage_rows[$1]}: $2"
}

await_applications() {
  local name port
  wait_for "three Ready nodes" kubectl_on_m1 wait --for=condition=Ready node/m{1,2,3}
  for name in deployment/{spread,single} statefulset/stateful; do
    wait_for "$name" kubectl_on_m1 rollout status "$name" --timeout=30s
  done
  for port in 30080 30081 30082; do wait_for "node port $port" serves $port 1 2 3; done
}

deploy_applications() {
  progress "starting the applications"
  cp bench/scripts/outages.yaml "$site/share"
  echo page >"$site/share/volume/index.html"
  wait_for "three Ready nodes" kubectl_on_m1 wait --for=condition=Ready node/m{1,2,3}
  # This puts the single pods on m3, without a rule that would also apply to their replacements.
  kubectl_on_m1 cordon m1 m2 >/dev/null
  wait_for "the API to accept the applications" kubectl_on_m1 apply -f /mnt/outages.yaml
  wait_for "the pods on m3" kubectl_on_m1 wait '--for=jsonpath={.status.readyReplicas}=1' deployment/single statefulset/stateful
  kubectl_on_m1 uncordon m1 m2 >/dev/null
  await_applications
  sleep 40 # failure detectors are more patient soon after the load of a start
}

lose_machine() {
  local began row probes=()
  progress "cutting the power of m3, and waiting up to $patience s"
  began=$(milliseconds)
  for row in 0 1 2; do
    recovery "$began" "$patience" serves $((30080 + row)) 1 2 >"$site/row$row" &
    probes+=($!)
  done
  machines cut 3
  for row in 0 1 2; do
    wait "${probes[row]}"
    record $row "$(<"$site/row$row")"
  done
  progress "booting m3"
  machines up 3
  wait_for "the server on m3" kubectl_on_m1 --server=https://10.0.0.3:6443 --request-timeout=10s get --raw /readyz
  await_applications
}

fill_disk() {
  local token used began limit=$((patience < short_patience ? patience : short_patience))
  token=$(kubectl_on_m1 create token default)
  wait_for "a write" accepts_write "$token"
  progress "leaving 100 MiB free for the store of m1, and waiting up to $limit s"
  used=$(on 1 "df --output=used -k $store_directory | tail -n 1")
  began=$(milliseconds)
  on 1 "mount -o remount,size=$((used + 100 * 1024))k $store_directory"
  record 4 "$(recovery "$began" $limit accepts_write "$token")"
}

boot_alone() {
  local machine began limit=$((patience < short_patience ? patience : short_patience))
  progress "cutting all power, booting m2 without its server, and waiting up to $limit s"
  on 2 "systemctl mask --quiet --no-reload $server_units"
  for machine in 2 1 3; do machines cut $machine; done
  began=$(milliseconds)
  machines up 2
  record 3 "$(recovery "$began" $limit serves 30080 2)"
  machines run 2 pgrep -f '(kubelet|agent) --config' >/dev/null ||
    die "$side: the agent or kubelet of m2 did not start, so this result is invalid"
}

outage_table() {
  local row
  printf '\n| %-63s |' outage
  for side in "${sides[@]}"; do printf ' %-32s |' "${titles[$side]}"; done
  printf '\n|%65s|' '' | tr ' ' -
  for side in "${sides[@]}"; do printf '%34s|' '' | tr ' ' -; done
  for row in "${!outage_rows[@]}"; do
    printf '\n| %-63s |' "${outage_rows[row]}"
    for side in "${sides[@]}"; do printf ' %-32s |' "${results[$side,$row]}"; done
  done
  cat <<END


One run on $(nproc) shared cores. Times count from the fault or boot to the response after which no request failed for $stable_seconds s.
A request for a page fails after 1 s, a write after 2 s. m1 starts as the controllers' leader; m3 loses power.
The StatefulSet asks for fencing, which Kubernetes ignores. Its volume is a shared directory, which needs no attaching.
Writes go to Keelson's virtual address. Kubernetes has none, so its writes go to a server that has room.
END
}
