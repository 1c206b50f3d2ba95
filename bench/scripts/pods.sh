# shellcheck shell=bash
# ./dev bench pods: the same pods on Keelson's agent and on kubelet with kube-proxy. Sourced by ./dev, after figures.sh.
# Both sides are nodes of one local cluster, and use the API server of its first node.

readonly pod_sides=(node2 node3) pod_singles=7 pod_patience=300
declare -rA side_programs=([node2]=' agent --data-dir ' [node3]='^kube(let|-proxy) ')

pods_help() {
  cat <<END
Usage: ./dev bench pods [--pods=N] [--rounds=N]

Starts and deletes real pods on two nodes by turns: one has Keelson's agent, the other kubelet and kube-proxy.
Requires root, and takes about six minutes.

  --pods=N     Number of pods that start at once, from 2 to 110 (default: 100).
  --rounds=N   Number of times that they start and are deleted (default: 2).

With KEELSON_AOT=off, missing AOT caches are not trained.
END
}

bench_pods() {
  local pods=100 rounds=2 word programs round order side
  local -A samples
  for word; do
    case $word in
      --pods=*) pods=${word#*=} ;;
      --rounds=*) rounds=${word#*=} ;;
      -h | --help) pods_help && return ;;
      *) die "unknown option '$word'; see ./dev bench pods --help" ;;
    esac
  done
  [[ $pods =~ ^([2-9]|[1-9][0-9]|10[0-9]|110)$ ]] || die "--pods must be a number from 2 to 110, not '$pods'"
  [[ $rounds =~ ^[1-9][0-9]?$ ]] || die "--rounds must be a number from 1 to 99, not '$rounds'"
  use_bench_cluster pods "$@"
  need_packages jq:jq ss:iproute2
  need_kubernetes >&2
  programs=$(dirname "${KEELSON_TEST_KUBE_APISERVER:?}")
  [[ -x $programs/kubelet ]] || die "$programs/kubelet is missing: install micromamba to fetch it"
  PATH=$programs:$PATH
  need_product
  need_jdk
  [[ ${KEELSON_AOT:-} == off ]] || train
  trap 'cluster_down --wipe >&2' EXIT
  start_pod_sides
  measure_single_pods
  for ((round = 1; round <= rounds; round++)); do
    order=("${pod_sides[round % 2]}" "${pod_sides[1 - round % 2]}")
    # Each side is measured while the other has no pods, except when both are idle.
    measure_many_pods "${order[0]}" start
    measure_many_pods "${order[0]}" delete
    measure_many_pods "${order[1]}" start
    ((round < rounds)) || measure_idle_nodes "${order[0]}"
    measure_many_pods "${order[1]}" delete
  done
  pods_table
}

start_pod_sides() {
  local printed side
  say "starting three nodes, and kubelet on the third"
  # Otherwise a training of AOT caches could start in the background.
  KEELSON_PRODUCT_BUILT=yes ./dev up >/dev/null
  printed=$(./dev node 3 "$PWD/acceptance/src/test/resources/upstream/node.sh" "$programs" "$(node_address 0)" \
    'kubeAPIQPS: 10000' 'kubeAPIBurst: 10000' 2>&1) || die "kubelet did not start: $printed"
  kube wait --for=condition=Ready nodes --all --timeout=${pod_patience}s >/dev/null
  for side in "${pod_sides[@]}"; do
    sed "s/NODE/$side/" bench/scripts/pods.yaml | kube create -f - >/dev/null
    # This pulls the images.
    time_scaling "$side" 0 1 >/dev/null
    time_scaling "$side" 1 0 >/dev/null
  done
}

# time_scaling SIDE FROM TO: scales from or to 0 pods. Prints the milliseconds from the first change of a pod until half
# of them are Ready, or gone, and until all are. A watch reports these, so the start of kubectl does not count.
time_scaling() (
  local version type name ready began='' half='' elapsed goal=$(($2 + $3))
  local -A finished=()
  version=$(kube get --raw '/api/v1/namespaces/default/pods?limit=1' | jq -r .metadata.resourceVersion)
  mkfifo "${run:?}/pod-events"
  exec 3<>"$run/pod-events"
  rm "$run/pod-events"
  kubectl --kubeconfig "$run/m1.kubeconfig" get --raw \
    "/api/v1/namespaces/default/pods?watch=1&labelSelector=app=$1&resourceVersion=$version" > >(pod_changes >&3) &
  # shellcheck disable=SC2064 # the id of the watch
  trap "kill $!; wait" EXIT
  kube scale replicaset "$1" --replicas="$3" >/dev/null &
  while ((${#finished[@]} < goal)); do
    read -r -t $pod_patience -u 3 type name ready || die "$1: no pod has changed for $pod_patience s: $(kube get pods)"
    began=${began:-$EPOCHREALTIME}
    if [[ $type == DELETED || ($3 != 0 && $ready == True) ]]; then finished[$name]=yes; fi
    elapsed=$(((${EPOCHREALTIME//[.,]/} - ${began//[.,]/}) / 1000))
    ((2 * ${#finished[@]} < goal)) || half=${half:-$elapsed}
  done
  echo "$half $elapsed"
)

pod_changes() {
  jq --unbuffered -r '[.type, (.object | .metadata.name, (.status.conditions[]? | select(.type == "Ready").status))] | @tsv'
}

# sample SIDE ROW VALUE
sample() { samples[$1,$2]+=" ${3:?}"; }

# side_ticks SIDE PATTERN: the CPU time of the processes that match, in hundredths of a second.
# shellcheck disable=SC2046 # one word for each process
side_ticks() { ticks $(pids_in "$1" "$2"); }

measure_single_pods() {
  local i side times
  say "starting single pods"
  for ((i = 0; i < pod_singles; i++)); do
    for side in "${pod_sides[@]}"; do
      times=$(time_scaling "$side" 0 1)
      sample "$side" one-start "${times#* }"
      times=$(time_scaling "$side" 1 0)
      sample "$side" one-delete "${times#* }"
    done
  done
}

# measure_many_pods SIDE start|delete
measure_many_pods() {
  local before times from=0 to=$pods
  [[ $2 == start ]] || from=$pods to=0
  before=$(side_ticks "$1" "${side_programs[$1]}")
  times=$(time_scaling "$1" "$from" "$to")
  sample "$1" "$2-half" "${times% *}"
  sample "$1" "$2" "${times#* }"
  sample "$1" "$2-cpu" $((($(side_ticks "$1" "${side_programs[$1]}") - before) * 10))
  say "$1: $2 $pods pods: ${times#* } ms"
}

# measure_idle_nodes SIDE: this side gets its pods again, so that both are measured in the same minute.
measure_idle_nodes() {
  local side seconds=60
  local -A own runtime
  time_scaling "$1" 0 "$pods" >/dev/null
  say "measuring the idle nodes"
  sleep "${idle_seconds:?}"
  for side in "${pod_sides[@]}"; do
    own[$side]=$(side_ticks "$side" "${side_programs[$side]}") runtime[$side]=$(side_ticks "$side" '^containerd ')
  done
  sleep $seconds
  for side in "${pod_sides[@]}"; do
    sample "$side" idle-cpu $((($(side_ticks "$side" "${side_programs[$side]}") - ${own[$side]}) * 10))
    sample "$side" idle-runtime $((($(side_ticks "$side" '^containerd ') - ${runtime[$side]}) * 10))
    # shellcheck disable=SC2046 # one word for each process
    sample "$side" idle-memory "$(pss $(pids_in "$side" "${side_programs[$side]}"))"
  done
  time_scaling "$1" "$pods" 0 >/dev/null
}

# pods_row ROW DIVISOR TITLE: each side's median, with the range if there are several samples, and the medians' ratio.
pods_row() {
  local side
  for side in "${pod_sides[@]}"; do xargs -n 1 <<<"${samples[$side,$1]}" | sort -n | xargs; done |
    awk -v divisor="$2" -v title="$3" '
      function shown(value) { return sprintf(divisor == 1 ? "%.0f" : "%.2f", value / divisor) }
      {
        median[NR] = ($(int((NF + 1) / 2)) + $(int(NF / 2) + 1)) / 2
        cell[NR] = shown(median[NR]) (NF > 1 ? " (" shown($1) "-" shown($NF) ")" : "")
      }
      END {
        ratio = median[2] ? sprintf("%.2f", median[1] / median[2]) : "-"
        printf "| %-42s | %22s | %22s | %5s |\n", title, cell[1], cell[2], ratio
      }'
}

pods_table() {
  printf '\n| %-42s | %22s | %22s | %5s |\n' '' Keelson "$(kubelet --version)" ratio
  printf '|%44s|%23s:|%23s:|%6s:|\n' '' '' '' '' | tr ' ' -
  pods_row one-start 1 "one pod to Ready, ms"
  pods_row one-delete 1 "one pod deleted, ms"
  pods_row start 1000 "$pods pods to Ready, s"
  pods_row start-half 1000 "$pods pods to Ready: the first half, s"
  pods_row start-cpu 1000 "$pods pods to Ready: agent's CPU, s"
  pods_row delete 1000 "$pods pods deleted, s"
  pods_row delete-cpu 1000 "$pods pods deleted: agent's CPU, s"
  pods_row idle-cpu 600 "idle, $pods pods: agent, % of a core"
  pods_row idle-runtime 600 "idle, $pods pods: containerd, % of a core"
  pods_row idle-memory 1 "idle, $pods pods: agent, PSS MB"
  cat <<END

Median (range) of $pod_singles single pods and $rounds rounds, by turns on $(nproc) shared cores. Ratios below 1 favour Keelson.
On Kubernetes' side, the agent is kubelet and kube-proxy (nftables). Neither side's DNS server counts.
Both use the same API server, images, CNI configuration and containerd $(containerd --version | cut -d ' ' -f 3).
kubelet runs without its API rate limit (kubeAPIQPS and kubeAPIBurst are 10000 instead of 50 and 100).
Each pod has a service account token and is behind a Service. Idle is one minute, from $idle_seconds s after the last start.
END
}
