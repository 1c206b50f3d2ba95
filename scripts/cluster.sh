# shellcheck shell=bash
# ./dev up, status, node, images and down. Sourced by ./dev, in the root of the checkout.
# The work is done by `keelson up` and `keelson down`. What is here installs and builds first, or has to work without a build.

: "${product:?is set by ./dev}"
# Tests have theirs elsewhere below the checkout.
readonly run=${KEELSON_RUN:-run}
readonly nodes=(node1 node2 node3)
readonly images=dist/target/images
readonly node_packages=(containerd:containerd runc:runc docker-registry:docker-registry nft:nftables ip:iproute2
  iptables:iptables conntrack:conntrack nginx:nginx-light busybox:busybox-static catatonit:catatonit stress:stress
  redis-server:redis-server redis-cli:redis-tools /usr/lib/cni/bridge:containernetworking-plugins)
# In the name of every namespace, cgroup and interface of the cluster.
cluster=k$(printf %s "$PWD/$run" | sha256sum | head -c 5)
readonly cluster

# Later commands find the cluster where `up` was told to put it.
if [[ -z ${KEELSON_PORT_BASE+set} && -r $run/port-base ]]; then KEELSON_PORT_BASE=$(<"$run/port-base"); fi
if [[ -z ${KEELSON_NETWORK+set} && -r $run/network ]]; then KEELSON_NETWORK=$(<"$run/network"); fi

client_url() {
  local ports=(2379 22379 32379)
  echo "http://127.0.0.1:$((${KEELSON_PORT_BASE:-0} ? ${KEELSON_PORT_BASE:-0} + 10 * $1 : ports[$1]))"
}

node_address() { echo "${KEELSON_NETWORK:-10.89}.0.$((11 + $1))"; }

# The process of NAME.pid, if it runs: a pid file may outlive its process, and the number may be another's by now.
pid_of() {
  local pid
  pid=$(cat "$run/$1.pid" 2>/dev/null) && grep -qsF -- "$PWD/$run" "/proc/$pid/cmdline" && echo "$pid"
}

all_run() {
  local name
  for name; do pid_of "$name" >/dev/null || return 1; done
}

any_runs() {
  local name
  for name; do ! pid_of "$name" >/dev/null || return 0; done
  return 1
}

# Installs what nodes need. Prints why there can be none here; succeeds when there can.
nodes_possible() {
  if ((EUID != 0)); then
    echo "only root may make them (sudo ./dev up)"
    return 1
  fi
  (need_packages "${node_packages[@]}") >&2 || {
    echo "programs are missing that they need"
    return 1
  }
  (need_packages crun:crun) >&2 || say "nodes make containers with runc, which takes longer"
}

# Three nodes with containers, or where there can be none, three members and hollow nodes.
cluster_up() {
  if [[ $* =~ ^(--hollow\ [1-9][0-9]*)?$ ]] && { all_run m1 m2 m3 || { all_run "${nodes[@]}" forwarder && [[ -s $run/join ]]; }; } &&
    { (($# == 0)) || all_run hollow; }; then
    die "everything runs already: ./dev status shows it, ./dev down ends it"
  fi
  nodes_up --or-hollow "$@"
}

# Becomes `keelson up`, so that nothing goes on after this process was killed.
nodes_up() {
  need_packages curl:curl
  [[ $* =~ (^| )--hollow[=\ ][1-9] ]] || any_runs m1 m2 m3 || nodes_possible >/dev/null || true # up says what is missing
  is_built || build
  need_jdk
  [[ $* == *kubeconfig* ]] || set -- --no-kubeconfig "$@"
  exec "$product/bin/keelson" up --checkout --dir "$PWD/$run" --registry-storage "$PWD/$images" "$@"
}

cluster_status() {
  local i pid
  for i in 0 1 2; do
    if pid=$(pid_of "${nodes[$i]}"); then
      printf '%s  %s  process %s  ' "${nodes[$i]}" "$(node_address "$i")" "$pid"
    elif pid=$(pid_of "m$((i + 1))"); then
      printf 'process %s  ' "$pid"
    else
      printf 'm%s  not running\n' $((i + 1))
      continue
    fi
    printf 'm%s  %s  %s\n' $((i + 1)) "$(client_url "$i")" "$(curl -s --noproxy '*' -m 1 "$(client_url "$i")/health")"
  done
  ! pid=$(pid_of hollow) || printf 'hollow nodes  process %s\n' "$pid"
}

# Any build that has `keelson down` will do, so sources that do not compile are no obstacle.
cluster_down() {
  [[ $# == 0 || ($# == 1 && $1 == --wipe) ]] || die "down knows only --wipe; ./dev help"
  if ! compgen -G "$product/lib/keelson-localcluster-*.jar" >/dev/null; then
    if ! any_runs "${nodes[@]}" m1 m2 m3 hollow && ! compgen -G "/run/netns/$cluster-*" >/dev/null; then
      (($# == 0)) || wipe
      return
    fi
    build
  fi
  need_jdk
  "$product/bin/keelson" down --checkout --dir "$PWD/$run" "$@"
}

wipe() {
  rm -rf "${run:?}"/{m,node}[123]{,.etcd,.log,.pid,.kubeconfig} "${run:?}"/{registry,forwarder,hollow}.* \
    "${run:?}"/{pki,images,join,node.sh,contexts,network,port-base,up.conf,.lock,.draft,.stopping,.wiping}
  rmdir "$run" 2>/dev/null || true
  say "removed their data"
}

stop_nodes() { any_runs m1 m2 m3 || cluster_down "$@"; }

images() {
  (($# == 0)) || die "images takes nothing; ./dev help"
  need_packages "${node_packages[@]}"
  is_built || build
  need_jdk
  "$product/bin/keelson" images --storage "$images"
}

# node NUMBER [COMMAND...]: in the node, as if logged in there. Starts no Java, because scripts call it in loops.
node() {
  local name=node${1:-}
  [[ $name =~ ^node[123]$ ]] || die "which node? ./dev node 1 opens a shell in the first, ./dev node 1 COMMAND... runs one"
  shift
  KEELSON_UP='./dev up' exec sh localcluster/src/main/resources/dev/keelson/localcluster/plan/enter.sh \
    "$PWD/$run" "$cluster" "$PWD/$product" "$name" "$@"
}

# The processes in the cgroup of a node, in version 2 or 1.
group_pids() {
  local directory
  for directory in /sys/fs/cgroup{,/pids}/"$1"; do
    [[ ! -d $directory ]] || find "$directory" -name cgroup.procs -exec cat {} + 2>/dev/null
  done
}
