# shellcheck shell=bash
# Three nodes on this machine, for ./dev up, status, node and down. Sourced by ./dev, after cluster.sh.
# A node is a set of namespaces (network, mounts, processes, host name, IPC, control groups) in which the same programs run
# as on a machine of its own: a member with the control plane, and an agent. A namespace between them has the bridge that
# joins them, and the registry that they pull images from; nothing leaves it. This machine is on that bridge too, with a
# proxy through which nodes, but not their pods, reach other registries.
# Whatever is made has a name that begins with $cluster, so that ./dev down finds it without any file of ours.

: "${product:?is set by ./dev}" "${run:?is set by cluster.sh}" "${nodes[0]:?}" "${members[0]:?}" "${ready_seconds_max:?}" "${stop_seconds_max:?}"
readonly images=dist/target/images
readonly node_packages=(containerd:containerd runc:runc docker-registry:docker-registry nft:nftables ip:iproute2
  iptables:iptables conntrack:conntrack nginx:nginx-light busybox:busybox-static catatonit:catatonit stress:stress
  redis-server:redis-server redis-cli:redis-tools /usr/lib/cni/bridge:containernetworking-plugins
  /usr/lib/nginx/modules/ngx_stream_module.so:libnginx-mod-stream socat:socat)
cluster=k$(printf %s "$PWD/$run" | sha256sum | head -c 5)
readonly cluster

# Later commands find the nodes in the network where `up` was told to put them.
if [[ -z ${KEELSON_NETWORK+set} && -r $run/network ]]; then KEELSON_NETWORK=$(<"$run/network"); fi
if [[ -n ${KEELSON_NETWORK:-} ]]; then
  node_network=$KEELSON_NETWORK.0 pod_range=$KEELSON_NETWORK.64.0/18 service_range=$KEELSON_NETWORK.128.0/17
else
  node_network=10.89.0 pod_range=10.244.0.0/16 service_range=10.96.0.0/12
fi
readonly node_network pod_range service_range
readonly hub_address=$node_network.1 machine_address=$node_network.2

# The same in IPv6: fd00:10:89::11 is the first node.
node_network_six=${node_network%.*}
node_network_six=fd00:${node_network_six/./:}
readonly node_network_six pod_range_six=$node_network_six:100::/56 service_range_six=$node_network_six:200::/112

node_address() { echo "$node_network.$((11 + $1))"; }
node_address_six() { echo "$node_network_six::$((11 + $1))"; }

# A kernel may have it and still refuse its addresses in every new namespace.
has_six() { [[ -e /proc/net/if_inet6 && $(cat /sys/module/ipv6/parameters/disable_ipv6 2>/dev/null) != 1 ]]; }

# oci_runtime INDEX: the OCI runtime of a node. KEELSON_OCI_RUNTIME names one for all nodes, or one for each, separated by
# commas. The default is crun, which is faster, or runc where crun is not installed.
oci_runtime() {
  local chosen
  IFS=, read -ra chosen <<<"${KEELSON_OCI_RUNTIME:-$(command -v crun >/dev/null && echo crun || echo runc)}"
  echo "${chosen[$1]:-${chosen[0]}}"
}

check_oci_runtimes() {
  local i
  [[ ${KEELSON_OCI_RUNTIME:-runc} =~ ^[^,\ ]+(,[^,\ ]+,[^,\ ]+)?$ ]] ||
    die "KEELSON_OCI_RUNTIME='$KEELSON_OCI_RUNTIME' must name one OCI runtime or three, such as runc or crun,runc,crun"
  for i in "${!nodes[@]}"; do
    command -v "$(oci_runtime "$i")" >/dev/null ||
      die "the OCI runtime $(oci_runtime "$i") of ${nodes[$i]} is not installed: install it, or change KEELSON_OCI_RUNTIME"
  done
}

# both IPV4 IPV6: separated by a comma, or the first alone where the kernel has no IPv6.
both() { if has_six; then echo "$1,$2"; else echo "$1"; fi; }

registry_proxy_port() { echo $(($(client_port 0) + 3)); }

in_hub() { nsenter "--net=/run/netns/$cluster-hub" "$@"; }

# ---- what must be there ---------------------------------------------------------------------------------------------

# Prints why there can be no nodes here; succeeds when there can.
nodes_possible() {
  local range taken
  if ((EUID != 0)); then
    echo "only root may make them (sudo ./dev up)"
    return 1
  fi
  (need_packages "${node_packages[@]}") >&2 || {
    echo "programs are missing that they need"
    return 1
  }
  (need_packages crun:crun) >&2 || say "nodes make containers with runc, which takes longer"
  unshare --mount --uts --ipc --cgroup --net --pid --fork mount -t proc proc /proc 2>/dev/null || {
    echo "this kernel, or the container that this runs in, does not let us make namespaces"
    return 1
  }
  ip link show "$cluster" >/dev/null 2>&1 && return 0
  for range in "$node_network.0/24" "$pod_range" "$service_range"; do
    taken=$(ip -4 route show to match "${range%/*}" | grep -v ^default | sed -n 1p)
    [[ -z $taken ]] || {
      echo "this machine has a route to $range already ($taken); KEELSON_NETWORK=172.29 ./dev up takes 172.29.0.0/16"
      return 1
    }
  done
}

# ---- control groups: every process of a node is in its group, however it was started ---------------------------------

# The directories of a group, one for each tree.
group_places() {
  if [[ -e /sys/fs/cgroup/cgroup.procs ]]; then
    echo "/sys/fs/cgroup/$1"
  else
    sed -n 's,^[1-9][0-9]*:\(name=\)\?\([^:]*\):.*,/sys/fs/cgroup/\2,p' /proc/self/cgroup | sed "s,\$,/$1,"
  fi
}

make_group() {
  local directory file
  [[ ! -e /sys/fs/cgroup/cgroup.subtree_control ]] ||
    sed 's/[a-z]*/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
  for directory in $(group_places "$1"); do
    mkdir -p "$directory"
    for file in cpuset.cpus cpuset.mems; do # of the first version; empty, they let nothing in
      [[ ! -e $(dirname "$directory")/$file ]] ||
        cat "$(dirname "$directory")/$file" >"$directory/$file"
    done
  done
}

# in_group GROUP COMMAND...: becomes the command, as a member of that group.
in_group() {
  local directory
  for directory in $(group_places "$1"); do
    [[ ! -d $directory/system ]] || directory+=/system # where an agent moves processes that are in its way
    echo $BASHPID >"$directory/cgroup.procs"
  done
  shift
  exec "$@"
}

group_pids() {
  local directory
  directory=$(group_places "$1" | sed -n 1p)
  [[ ! -d $directory ]] || find "$directory" -name cgroup.procs -exec cat {} + 2>/dev/null
}

# Ends what is still in a group, and removes it.
remove_group() {
  local directory deadline=$((SECONDS + stop_seconds_max)) pids
  while mapfile -t pids < <(group_pids "$1") && ((${#pids[@]})); do
    kill -9 "${pids[@]}" 2>/dev/null || true
    ((SECONDS < deadline)) || die "processes that cannot be killed are left of $1: ${pids[*]}"
    sleep 0.1
  done
  for directory in $(group_places "$1"); do
    [[ ! -d $directory ]] || find "$directory" -depth -type d -exec rmdir {} +
  done
}

# ---- the network ----------------------------------------------------------------------------------------------------

make_hub() {
  [[ ! -e /run/netns/$cluster-hub ]] || return 0
  ip netns add "$cluster-hub"
  ip link add "$cluster" type veth peer name machine netns "$cluster-hub"
  in_hub sh -c "ip link set lo up; ip link add bridge type bridge; ip link set machine master bridge up
    ip addr add $hub_address/24 dev bridge; ip link set bridge up; ip route add unreachable default
    echo 1 >/proc/sys/net/ipv4/ip_forward"
  ip addr add "$machine_address/24" dev "$cluster"
  ip link set "$cluster" up
  ! has_six || {
    in_hub sh -c "ip addr add $node_network_six::1/64 dev bridge nodad; ip -6 route add unreachable default
      echo 1 >/proc/sys/net/ipv6/conf/all/forwarding"
    ip addr add "$node_network_six::2/64" dev "$cluster" nodad 2>/dev/null || say "this machine reaches the nodes by IPv4 only"
  }
}

# Its store, which knows nothing of the rights of Kubernetes, is for this machine, not for pods.
make_node_network() {
  local i=$1 name=$cluster-${nodes[$1]}
  [[ ! -e /run/netns/$name ]] || return 0
  ip netns add "$name"
  ip link add "${nodes[$i]}" netns "$cluster-hub" type veth peer name eth0 netns "$name"
  in_hub ip link set "${nodes[$i]}" master bridge up
  nsenter "--net=/run/netns/$name" sh -ec "ip link set lo up; ip link set eth0 up
    ip addr add $(node_address "$i")/24 dev eth0; ip route add default via $hub_address
    nft add table inet store
    nft add chain inet store input '{ type filter hook input priority 0; }'
    nft add rule inet store input iifname != lo ip saddr != $machine_address tcp dport 2379 reject with tcp reset"
  ! has_six || nsenter "--net=/run/netns/$name" sh -ec "ip addr add $(node_address_six "$i")/64 dev eth0 nodad
    ip route add default via $node_network_six::1"
}

remove_networks() {
  local name
  ! ip link show "$cluster" >/dev/null 2>&1 || ip link delete "$cluster"
  for name in $(ip netns list | sed -n "s/^\($cluster-[^ ]*\).*/\1/p"); do ip netns delete "$name"; done
}

pod_ranges() {
  ask_api "/api/v1/nodes/$1" | tr -d ' "\n' | sed -n 's/.*podCIDRs:\[\([^]]*\).*/\1/p' | tr , ' '
}

# This machine reaches pods through their nodes, which are known once the nodes are.
route_to_pods() {
  local i range
  for i in "${!nodes[@]}"; do
    for range in $(pod_ranges "${nodes[$i]}"); do
      case $range in
        *:*) ip route replace "$range" via "$(node_address_six "$i")" 2>/dev/null || true ;;
        *) ip route replace "$range" via "$(node_address "$i")" ;;
      esac
    done
  done
  ip route replace "$service_range" nexthop via "$(node_address 0)" nexthop via "$(node_address 1)" \
    nexthop via "$(node_address 2)"
  ! has_six || ip route replace "$service_range_six" nexthop via "$(node_address_six 0)" \
    nexthop via "$(node_address_six 1)" nexthop via "$(node_address_six 2)" 2>/dev/null || true
}

# ---- programs -------------------------------------------------------------------------------------------------------

# Beside the nodes run the registry, in the hub, what leads this machine's loopback ports to the members, and the proxy.
start_hub_programs() {
  [[ -z $(group_pids "$cluster-hub") ]] || return 0
  make_group "$cluster-hub"
  cat >"$run/registry.yml" <<REGISTRY
version: 0.1
log: {level: warn, accesslog: {disabled: true}}
storage: {filesystem: {rootdirectory: $PWD/$images}, delete: {enabled: true}}
http: {addr: "$hub_address:5000"}
REGISTRY
  (in_group "$cluster-hub" setsid nsenter "--net=/run/netns/$cluster-hub" docker-registry serve "$run/registry.yml") \
    </dev/null >>"$run/registry.log" 2>&1 &
  forwarder_config >"$run/forwarder.conf"
  (in_group "$cluster-hub" setsid nginx -e stderr -c "$PWD/$run/forwarder.conf") </dev/null >>"$run/forwarder.log" 2>&1 &
  start_registry_proxy
}

# For the three addresses of the nodes, which are in this range. Paths are relative: socat would split them at spaces.
start_registry_proxy() {
  (umask 077 && od -An -N16 -tx1 /dev/urandom | tr -d ' \n' >"$run/registry.key")
  (in_group "$cluster-hub" setsid socat \
    "TCP4-LISTEN:$(registry_proxy_port),bind=$machine_address,range=$node_network.8/29,reuseaddr,backlog=64,fork" \
    "EXEC:dist/scripts/registry-proxy.sh $run/registry.key,nofork") </dev/null >>"$run/registry.log" 2>&1 &
}

forwarder_config() {
  local i
  printf 'load_module /usr/lib/nginx/modules/ngx_stream_module.so;\ndaemon off;\npid %s/forwarder.pid;\nerror_log stderr crit;\n' "$PWD/$run"
  printf 'events {}\nstream {\n  proxy_connect_timeout 2s;\n  proxy_timeout 1d;\n'
  for i in "${!nodes[@]}"; do
    printf '  server { listen 127.0.0.1:%s; proxy_pass %s:2379; }\n' "$(client_port "$i")" "$(node_address "$i")"
    printf '  server { listen 127.0.0.1:%s; proxy_pass %s:6443; }\n' "$(api_port "$i")" "$(node_address "$i")"
  done
  echo '}'
}

# The programs of a node, as files that anybody can read. Three members share this machine's memory, so each has less room
# for young objects than on a machine of its own, as it keeps all that it has once filled, and Java's quick compiler only.
# KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=4 ./dev up gives them both compilers.
write_services() {
  local i=$1 directory=$PWD/$run/${nodes[$1]} address initial_cluster='' j
  address=$(node_address "$i")
  for j in 0 1 2; do initial_cluster+=,${members[$j]}=https://$(node_address "$j"):2380; done
  mkdir -p "$directory/services"
  cat >"$directory/services/member" <<SERVICE
#!/bin/sh
export KEELSON_JAVA_OPTS="-Xms112m -XX:NewSize=48m -XX:TieredStopAtLevel=1 \${KEELSON_JAVA_OPTS:-}"
exec $PWD/$product/bin/keelson server --name ${members[$i]} --data-dir $directory/member \\
  --listen-client-urls http://127.0.0.1:2379,http://$address:2379 --insecure-client-urls \\
  --advertise-client-urls http://$address:2379 \\
  --listen-peer-urls https://$address:2380 --initial-advertise-peer-urls https://$address:2380 \\
  --initial-cluster ${initial_cluster:1} --initial-cluster-token keelson-dev --initial-cluster-state new \\
  --advertise-address $address --cluster-cidr $(both "$pod_range" "$pod_range_six") \\
  --service-cluster-ip-range $(both "$service_range" "$service_range_six") \\
  --load-balancer-pool $(both "$node_network.200-$node_network.250" "$node_network_six::200-$node_network_six::250") \\
  --cert-dir $PWD/$run/pki --write-kubeconfig $PWD/$run/${members[$i]}.kubeconfig
SERVICE
  cat >"$directory/services/agent" <<SERVICE
#!/bin/sh
until [ -s $PWD/$run/join ]; do sleep 0.1; done
export KEELSON_JOIN=\$(cat $PWD/$run/join)
# For containerd, which asks the registry of an image for what the mirror does not have.
export HTTPS_PROXY=http://node:\$(cat $PWD/$run/registry.key)@$machine_address:$(registry_proxy_port)
export NO_PROXY=$node_network.0/24,$pod_range,$service_range
exec $PWD/$product/bin/keelson agent --data-dir /var/lib/keelson-agent \\
  --node-ip $(both "$address" "$(node_address_six "$i")") \\
  --registry-mirror http://$hub_address:5000 --oci-runtime $(oci_runtime "$i") --cluster-dns ${service_range%.*}.10 \\
  --pod-manifest-path /etc/kubernetes/manifests \\
  --eviction-hard 'memory.available<100Mi,nodefs.available<1Gi,imagefs.available<1Gi,pid.available<5%'
SERVICE
  chmod +x "$directory"/services/*
}

# The process that made the node's namespaces and waits for its process 1, if it runs: whoever kills it kills the node.
node_pid() {
  local pid
  pid=$(cat "$run/$1.pid" 2>/dev/null) || return 1
  [[ -r /proc/$pid/cmdline ]] || return 1
  tr '\0' ' ' <"/proc/$pid/cmdline" | grep -q -- "node.sh $1 $PWD/$run/$1 " || return 1
  echo "$pid"
}

# Process 1 of a node, as this machine numbers it.
node_init() {
  local pid
  pid=$(node_pid "$1") && pid=$(cat "/proc/$pid/task/$pid/children") && [[ -n $pid ]] && echo "${pid%% *}"
}

start_node() {
  local i=$1 name=${nodes[$1]}
  remove_group "$cluster-$name" # of a node that was killed
  make_node_network "$i"
  make_group "$cluster-$name"
  write_services "$i"
  (in_group "$cluster-$name" setsid nsenter "--net=/run/netns/$cluster-$name" \
    unshare --mount --uts --ipc --cgroup --pid --fork --kill-child \
    "$PWD/dist/scripts/node.sh" "$name" "$PWD/$run/$name" "$(node_address "$i")") \
    </dev/null >>"$run/$name.log" 2>&1 &
  echo $! >"$run/$name.pid"
  [[ ! -e /sys/fs/cgroup/cgroup.procs ]] || clear_top "$name" $!
}

# In version 2, a group that divides what it has may have no process itself. The agent moves those that it sees; the one
# that waits outside of the node's namespaces can only be moved from here, once they are made.
clear_top() {
  local directory=/sys/fs/cgroup/$cluster-$1/system
  until node_init "$1" >/dev/null 2>&1; do
    kill -0 "$2" 2>/dev/null || return 0
    sleep 0.05
  done
  mkdir -p "$directory"
  echo "$2" >"$directory/cgroup.procs" || true # it may have ended
}

stop_nodes() {
  local name pid pids=()
  for name in "${nodes[@]}"; do
    ! pid=$(node_init "$name") || { kill "$pid" && pids+=("$pid"); }
  done
  for pid in "${pids[@]}"; do await_end "$pid"; done
  for name in hub "${nodes[@]}"; do
    remove_group "$cluster-$name"
    rm -f "$run/$name.pid"
  done
  remove_networks
  ((${#pids[@]} == 0)) || say "ended ${#pids[@]} nodes"
}

# ---- ./dev images, up, node -----------------------------------------------------------------------------------------

make_images() {
  [[ -e $images/made ]] || say "making images of what Debian has ..."
  dist/scripts/images.sh "$images" || die "the images could not be made: see above"
}

images() {
  (($# == 0)) || die "images takes nothing; ./dev help"
  need_packages "${node_packages[@]}"
  make_images
  find $images/docker/registry/v2/repositories -path '*/tags/*/current' |
    sed 's,.*/repositories/\(.*\)/_manifests/tags/\(.*\)/current,\1:\2,; s,^library/,,' | sort -V
}

# ask_api PATH: as the administrator.
ask_api() {
  local file=$run/m1.kubeconfig
  curl -sS --max-time 5 --cacert "$run/pki/ca.crt" \
    --cert <(sed -n 's/.*client-certificate-data: *//p' "$file" | base64 -d) \
    --key <(sed -n 's/.*client-key-data: *//p' "$file" | base64 -d) "https://127.0.0.1:$(api_port 0)$1"
}

# Members find each other where their data says.
remember_network() {
  local before
  if [[ -e $run/network ]]; then
    before=$(<"$run/network")
    [[ $before == "${KEELSON_NETWORK:-}" ]] || die "the nodes in ./$run belong to KEELSON_NETWORK='$before':" \
      "use that, or remove them with ./dev down --wipe"
  fi
  echo "${KEELSON_NETWORK:-}" >"$run/network"
}

# Starts those that are missing.
nodes_up() {
  local i absent=()
  check_oci_runtimes
  for i in "${!nodes[@]}"; do node_pid "${nodes[$i]}" >/dev/null || absent+=("$i"); done
  any_node || stop_nodes # what an `up` that was killed has made by half
  [[ -n $(group_pids "$cluster-hub") ]] || refuse_taken_ports 0 1 2
  is_built || build
  need_jdk
  remember_ports
  remember_network
  make_images
  say "starting ${#absent[@]} of three nodes ..."
  make_hub
  start_hub_programs
  for i in "${absent[@]}"; do start_node "$i"; done
  await_health "${nodes[@]}" || return 1
  [[ -s $run/join ]] || invite
  await_nodes
  route_to_pods
}

any_node() {
  local name
  for name in "${nodes[@]}"; do ! node_pid "$name" >/dev/null || return 0; done
  return 1
}

# What agents need to join: whoever can read the file may add nodes.
invite() {
  local servers
  servers=https://$(node_address 0):6443,https://$(node_address 1):6443,https://$(node_address 2):6443
  (umask 077 && "$product/bin/keelson" token --kubeconfig "$run/m1.kubeconfig" --ttl 0s --server "$servers" >"$run/join.new")
  mv "$run/join.new" "$run/join"
}

is_ready() {
  ask_api "/api/v1/nodes/$1/status" 2>/dev/null | tr -d ' \n' | grep -o '{[^{}]*"type":"Ready"[^{}]*}' |
    grep -q '"status":"True"'
}

await_nodes() {
  local deadline=$((SECONDS + ready_seconds_max)) name
  for name in "${nodes[@]}"; do
    until is_ready "$name"; do
      ((SECONDS < deadline)) || {
        say "  $name is not ready after $ready_seconds_max s; the end of $run/$name/log/agent.log:"
        tail -n 5 "$run/$name/log/agent.log" >&2
        return 1
      }
      sleep 0.2
    done
    say "  $name is ready to run pods"
  done
}

# node NUMBER [COMMAND...]: in the node, as if logged in there.
node() {
  local name=node${1:-} init
  [[ $name =~ ^node[123]$ ]] || die "which node? ./dev node 1 opens a shell in the first, ./dev node 1 COMMAND... runs one"
  shift
  init=$(node_init "$name") || die "$name does not run: ./dev up starts it"
  (($#)) || set -- bash --norc
  export KUBECONFIG=$PWD/$run/m${name#node}.kubeconfig PATH=$PATH:/usr/sbin:/sbin:$PWD/$product/bin
  export CONTAINERD_ADDRESS=/run/keelson/containerd/containerd.sock CONTAINERD_NAMESPACE=k8s.io PS1="$name# "
  in_group "$cluster-$name" nsenter --target "$init" --net --mount --pid --uts --ipc --cgroup --wd=/ -- "$@"
}
