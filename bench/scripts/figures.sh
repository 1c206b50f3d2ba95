# shellcheck shell=bash
# ./dev bench nodes: pod start times and resource use of real nodes. Sourced by ./dev, after cluster.sh.
# It starts and stops a separate cluster inside the checkout, so ./run is not affected.

# shellcheck source=bench/scripts/install-figures.sh
source bench/scripts/install-figures.sh

readonly settle_seconds=60 idle_seconds=30 single_pods=15 pods_per_half=50

# since TIME: the seconds that have passed.
since() { awk -v now="$EPOCHREALTIME" -v then="$1" 'BEGIN { printf "%.1f s", now - then }'; }

figure() { printf '| %-56s | %-12s |\n' "$1" "$2"; }

# use_bench_cluster ARGUMENT...: runs ./dev bench again with these arguments, unless it already has its own cluster.
# That cluster is wiped at the end, so it must never be the caller's, nor share its network and ports.
use_bench_cluster() {
  local why
  why=$(nodes_possible) || die "cannot start real nodes: $why"
  if [[ ${run:?} != target/bench ]]; then
    ! grep -qsxF -- "${KEELSON_NETWORK:-}" "$run/network" || unset KEELSON_NETWORK
    ! grep -qsxF -- "${KEELSON_PORT_BASE:-}" "$run/port-base" || unset KEELSON_PORT_BASE
    exec env KEELSON_RUN=target/bench KEELSON_NETWORK="${KEELSON_NETWORK:-172.30}" \
      KEELSON_PORT_BASE="${KEELSON_PORT_BASE:-28500}" KEELSON_REGISTRIES=none ./dev bench "$@"
  fi
}

bench_nodes() {
  command -v kubectl >/dev/null || die "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools"
  use_bench_cluster nodes "$@"
  need_benchmarks
  trap 'machines down; cluster_down --wipe' EXIT
  [[ $* == up ]] || say "this takes about ten minutes"
  figure measurement result
  printf '|%s|%s|\n' "$(printf '%58s' | tr ' ' -)" "$(printf '%14s' | tr ' ' -)"
  new_cluster
  [[ $* != up ]] || return 0
  first_page
  web_servers
  one_by_one
  many_at_once
  agent_with_pods
  at_rest
  cluster_down --wipe
  installation
}

kube() { kubectl --kubeconfig "$run/m1.kubeconfig" "$@"; }

page_of() {
  curl -fsS -m 2 -o /dev/null "http://$(node_address "$1"):$(kube get service web -o jsonpath='{.spec.ports[0].nodePort}')" \
    2>/dev/null
}

new_cluster() {
  local began times=()
  while ((${#times[@]} < 3)); do
    began=$EPOCHREALTIME
    ./dev up >/dev/null
    times+=("$(since "$began")")
    ./dev down --wipe >/dev/null 2>&1
  done
  figure "keelson up with three new nodes, median of 3" "$(printf '%s\n' "${times[@]}" | sort -n | sed -n 2p)"
}

first_page() {
  local began=$EPOCHREALTIME
  ./dev up >/dev/null
  kube create deployment web --image=nginx --replicas=3 >/dev/null
  kube expose deployment web --port=80 --type=NodePort >/dev/null
  until page_of 0; do sleep 0.1; done
  figure "./dev up on a built tree, until a web page is served" "$(since "$began")"
}

web_servers() {
  local began
  kube delete deployment web --cascade=foreground >/dev/null
  began=$EPOCHREALTIME
  kube create deployment web --image=nginx --replicas=3 >/dev/null
  kube rollout status deployment web >/dev/null
  figure "three web servers Ready, images present" "$(since "$began")"
}

one_by_one() {
  local i began times
  times=$(for ((i = 0; i < single_pods; i++)); do
    began=$EPOCHREALTIME
    kube run "one-$i" --image=busybox -- sleep 3600 >/dev/null
    kube wait --for=condition=Ready "pod/one-$i" --timeout=60s >/dev/null
    since "$began"
    echo
  done | sort -n)
  figure "one pod Ready, median of $single_pods, including two kubectl runs" "$(sed -n "$((single_pods / 2 + 1))p" <<<"$times")"
  kube delete deployments,pods --all --grace-period=1 >/dev/null
}

# half NAME OPERATOR: a deployment whose pods are In the first node, or NotIn.
half() {
  cat <<END
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: $1}
spec:
  replicas: $pods_per_half
  selector: {matchLabels: {app: $1}}
  template:
    metadata: {labels: {app: $1}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: busybox, image: busybox, command: [sleep, "3600"]}]
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: $2, values: [${nodes[0]}]}]}]
END
}

many_at_once() {
  local began=$EPOCHREALTIME name
  { half here In && half there NotIn; } | kube create --validate=false -f - >/dev/null
  for name in here there; do kube rollout status deployment $name --timeout=300s >/dev/null; done
  figure "$((2 * pods_per_half)) pods Running, half of them on one node" "$(since "$began")"
}

# pids_in NODE PATTERN: the node's processes whose command line matches this extended regular expression.
pids_in() {
  local pid words
  for pid in $(group_pids "$cluster-$1" | sort -u); do
    ! mapfile -d '' words 2>/dev/null <"/proc/$pid/cmdline" || [[ ! ${words[*]} =~ $2 ]] || echo "$pid"
  done
}

agent_pid() { pids_in "${nodes[0]}" ' agent --data-dir '; }

agent_with_pods() {
  local agent pods before
  agent=$(agent_pid)
  pods=$(kube get pods --all-namespaces --field-selector "spec.nodeName=${nodes[0]},status.phase=Running" -o name | wc -l)
  figure "agent PSS right after starting $pods pods" "$(pss "$agent") MB"
  sleep "$idle_seconds"
  before=$(ticks "$agent")
  sleep "$idle_seconds"
  figure "idle agent with these pods, CPU (% of a core)" "$(share $(($(ticks "$agent") - before)))"
  figure "idle agent with these pods, PSS" "$(pss "$agent") MB"
  kube delete deployment here there --cascade=foreground >/dev/null
}

# pss PID...: their sum, in MB.
pss() {
  local pid
  for pid; do cat "/proc/$pid/smaps_rollup" 2>/dev/null || true; done |
    awk '/^Pss:/ { all += $2 } END { print int(all / 1024) }'
}

all_pids() {
  local name
  for name in "${nodes[@]}"; do group_pids "$cluster-$name"; done
}

# ticks PID...: CPU time of these processes and their exited children, in hundredths of a second.
ticks() {
  local pid
  for pid; do sed 's/.*) //' "/proc/$pid/stat" 2>/dev/null || true; done |
    awk '{ all += $12 + $13 + $14 + $15 } END { print all + 0 }'
}

# share TICKS: of a core, in $idle_seconds.
share() { awk -v ticks="$1" -v time="$idle_seconds" 'BEGIN { printf "%.1f %%", ticks / time }'; }

at_rest() {
  local agent agent_before before pids
  say "waiting until the nodes are idle ..."
  sleep "$settle_seconds"
  agent=$(agent_pid)
  mapfile -t pids < <(all_pids)
  agent_before=$(ticks "$agent") before=$(ticks "${pids[@]}")
  sleep "$idle_seconds"
  figure "idle agent without pods, CPU (% of a core)" "$(share $(($(ticks "$agent") - agent_before)))"
  figure "idle cluster of three nodes, CPU (% of a core)" "$(share $(($(ticks "${pids[@]}") - before)))"
  mapfile -t pids < <(all_pids)
  figure "idle cluster of three nodes, PSS of all processes" "$(pss "${pids[@]}") MB"
}
