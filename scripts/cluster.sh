# shellcheck shell=bash
# ./dev up, lab, status, node, images and down. Sourced by ./dev, in the root of the checkout.
# `keelson up` and `keelson down` do the work. This file installs and builds first, and has what must work without a build.

: "${product:?is set by ./dev}"
# Tests set KEELSON_RUN to another directory inside the checkout. In the shell of ./dev lab, it is an absolute path.
run=${KEELSON_RUN:-run}
readonly run=${run#"$PWD"/}
readonly nodes=(node1 node2 node3)
readonly images=dist/target/images
readonly node_packages=(containerd:containerd runc:runc docker-registry:docker-registry nft:nftables ip:iproute2
  iptables:iptables conntrack:conntrack nginx:nginx-light busybox:busybox-static catatonit:catatonit
  redis-server:redis-server redis-cli:redis-tools /usr/lib/cni/bridge:containernetworking-plugins
  restic:restic rsync:rsync bwrap:bubblewrap mkfs.ext4:e2fsprogs)
readonly lab_packages=(dockerd:docker.io jq:jq brctl:bridge-utils ping:iputils-ping watch:procps)
# Part of the name of every namespace, cgroup and interface of the cluster.
cluster=k$(printf %s "$PWD/$run" | sha256sum | head -c 5)
readonly cluster

# Later commands use the ports and the network that `up` was started with.
if [[ -z ${KEELSON_PORT_BASE+set} && -r $run/port-base ]]; then KEELSON_PORT_BASE=$(<"$run/port-base"); fi
if [[ -z ${KEELSON_NETWORK+set} && -r $run/network ]]; then KEELSON_NETWORK=$(<"$run/network"); fi

client_url() {
  local ports=(2379 22379 32379)
  echo "http://127.0.0.1:$((${KEELSON_PORT_BASE:-0} ? ${KEELSON_PORT_BASE:-0} + 10 * $1 : ports[$1]))"
}

node_address() { echo "${KEELSON_NETWORK:-10.89}.0.$((11 + $1))"; }

# Prints the pid in NAME.pid if that process is running. A pid file may outlive its process, and pids are reused.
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

# Installs the packages that real nodes need. Fails and prints the reason if this machine cannot run them.
nodes_possible() {
  if ((EUID != 0)); then
    echo "they require root (run with sudo)"
    return 1
  fi
  (need_packages "${node_packages[@]}") >&2 || {
    echo "required packages are missing"
    return 1
  }
  (need_packages crun:crun) >&2 || say "crun is not available; nodes will use runc, which starts containers more slowly"
}

# Debian 12 calls the package kubernetes-client. A cluster also runs without it, so a failure is only reported.
need_kubectl() {
  local package=kubectl
  ! grep -qs '^VERSION_CODENAME=bookworm$' /etc/os-release || package=kubernetes-client
  (need_packages kubectl:$package) || say "continuing without kubectl"
}

# Starts three real nodes or, if that is not possible, three members and hollow nodes.
cluster_up() {
  if [[ $* =~ ^(--hollow\ [1-9][0-9]*)?$ ]] && { all_run m1 m2 m3 || { all_run "${nodes[@]}" forwarder && [[ -s $run/join ]]; }; } &&
    { (($# == 0)) || all_run hollow; }; then
    die "the cluster is already running: ./dev status shows it, ./dev down stops it"
  fi
  nodes_up --or-hollow "$@"
}

# Uses exec, so that killing this process also stops `keelson up`.
nodes_up() {
  need_packages curl:curl
  need_kubectl
  [[ $* =~ (^| )--hollow[=\ ][1-9] ]] || any_runs m1 m2 m3 || nodes_possible >/dev/null || true # up reports what is missing
  need_product
  need_jdk
  train_afterwards
  [[ $* == *kubeconfig* ]] || set -- --no-kubeconfig "$@"
  exec "$product/bin/keelson" up --checkout --dir "$PWD/$run" --registry-storage "$PWD/$images" "$@"
}

# cluster_lab [FLAG...] [-- COMMAND...]: the flags are those of up.
cluster_lab() {
  local flags=() printed
  while (($#)) && [[ $1 != -- ]]; do
    flags+=("$1")
    shift
  done
  ((EUID == 0)) || die "the nodes of the lab require root: run sudo ./dev lab"
  # Debian 13 has Docker's client in a package of its own.
  (need_packages "${lab_packages[@]}" && need_packages /usr/bin/docker:docker-cli) ||
    say "continuing without these packages; some exercises need them"
  (nodes_up --proxy-mode=iptables --classic-names=true --list-removed-versions=true "${flags[@]}" >/dev/null)
  need_jdk
  # The lab's own start finds the nodes running, and would list them again.
  printed=$("$product/bin/keelson" lab --dir "$PWD/$run" -- true 2>&1) || die "$printed"
  exec "$product/bin/keelson" lab --no-start --dir "$PWD/$run" "$@"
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
  [[ $# == 0 || ($# == 1 && $1 == --wipe) ]] || die "down accepts only --wipe; see ./dev help"
  if ! compgen -G "$product/lib/keelson-localcluster-*.jar" >/dev/null; then
    if ! any_runs "${nodes[@]}" m1 m2 m3 hollow && ! compgen -G "/run/netns/$cluster-*" >/dev/null; then
      (($# == 0)) || wipe
      return
    fi
    assemble dist
  fi
  need_jdk
  "$product/bin/keelson" down --checkout --dir "$PWD/$run" "$@"
  stop_training
}

wipe() {
  rm -rf "${run:?}"/{m,node}[123]{,.etcd,.log,.pid,.kubeconfig} "${run:?}"/{registry,forwarder,hollow}.* \
    "${run:?}"/{store-admins,store-admins.sock,peer-tls} \
    "${run:?}"/{pki,images,join,node.sh,node-bin,lab.kubeconfig,contexts,network,port-base,up.conf,.lock,.draft,.stopping,.wiping}
  rmdir "$run" 2>/dev/null || true
  say "removed the cluster's data"
}

stop_nodes() { any_runs m1 m2 m3 || cluster_down "$@"; }

images() {
  [[ $* =~ ^(--addons)?$ ]] || die "images accepts only --addons; see ./dev help"
  need_packages "${node_packages[@]}"
  (($# == 0)) || need_addon_images || die "some images of the add-ons are missing: see above"
  need_product
  need_jdk
  "$product/bin/keelson" images --storage "$images"
}

# node NUMBER [COMMAND...]: runs a command or a shell in the node. Starts no Java, because scripts call it in loops.
node() {
  local name=node${1:-}
  [[ $name =~ ^node[123]$ ]] || die "expected a node number (1, 2 or 3): ./dev node N [COMMAND ...]"
  shift
  KEELSON_UP='./dev up' exec sh localcluster/src/main/resources/dev/keelson/localcluster/plan/enter.sh \
    "$PWD/$run" "$cluster" "$PWD/$product" "$name" "$@"
}

# The processes in the cgroup of a node, with cgroup v2 or v1.
group_pids() {
  local directory
  for directory in /sys/fs/cgroup{,/pids}/"$1"; do
    [[ ! -d $directory ]] || find "$directory" -name cgroup.procs -exec cat {} + 2>/dev/null
  done
}
