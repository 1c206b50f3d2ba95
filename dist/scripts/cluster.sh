# shellcheck shell=bash
# ./dev up, status and down: three members on this machine, in nodes of their own (nodes.sh) or, where there can be none and
# with hollow nodes, without. Sourced by ./dev, in the root of the checkout. $product is where the programs are.
# Everything they leave is in ./run: NAME.pid, NAME.log, NAME.kubeconfig, NAME.etcd (data of members without nodes), nodeN
# (the disk of a node), pki (their keys), port-base and network.

: "${product:?is set by ./dev}"
# Tests have theirs elsewhere below the checkout.
readonly run=${KEELSON_RUN:-run}
readonly members=(m1 m2 m3)
readonly nodes=(node1 node2 node3)
readonly ready_seconds_max=180
readonly stop_seconds_max=10

# Later commands find the members where `up` was told to put them.
if [[ -z ${KEELSON_PORT_BASE+set} && -r $run/port-base ]]; then KEELSON_PORT_BASE=$(<"$run/port-base"); fi

client_port() {
  local defaults=(2379 22379 32379)
  if [[ -n ${KEELSON_PORT_BASE:-} ]]; then
    echo $((KEELSON_PORT_BASE + 10 * $1))
  else
    echo "${defaults[$1]}"
  fi
}

peer_port() { echo $(($(client_port "$1") + 1)); }

# Where a member serves the Kubernetes API.
api_port() {
  local defaults=(6443 16443 26443)
  if [[ -n ${KEELSON_PORT_BASE:-} ]]; then
    echo $((KEELSON_PORT_BASE + 10 * $1 + 2))
  else
    echo "${defaults[$1]}"
  fi
}

client_url() { echo "http://127.0.0.1:$(client_port "$1")"; }

endpoints() { echo "127.0.0.1:$(client_port 0),127.0.0.1:$(client_port 1),127.0.0.1:$(client_port 2)"; }

# The process of a member, if it runs: a pid file may outlive its process, and the number may be another's by now.
member_pid() {
  local pid
  pid=$(cat "$run/$1.pid" 2>/dev/null) || return 1
  [[ -r /proc/$pid/cmdline ]] || return 1
  tr '\0' ' ' <"/proc/$pid/cmdline" | grep -q -- "--data-dir $PWD/$run/$1.etcd " || return 1
  echo "$pid"
}

# The process of the hollow nodes, if it runs.
hollow_pid() {
  local pid
  pid=$(cat "$run/hollow.pid" 2>/dev/null) || return 1
  [[ -r /proc/$pid/cmdline ]] || return 1
  tr '\0' ' ' <"/proc/$pid/cmdline" | grep -q -- " hollow .*--kubeconfig $PWD/$run/" || return 1
  echo "$pid"
}

port_taken() { (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }

# The body of GET /health, asked with bash alone; the process has one second.
health() {
  local ask='GET /health HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n'
  timeout 1 bash -c "exec 3<>/dev/tcp/127.0.0.1/$1 && printf '$ask' >&3 && cat <&3" 2>/dev/null | tail -n 1
}

is_healthy() {
  [[ $(health "$(client_port "$1")") == *'"health":"true"'* ]] &&
    [[ $(curl -sS --max-time 2 --cacert "$run/pki/ca.crt" "https://127.0.0.1:$(api_port "$1")/readyz" 2>/dev/null) == ok ]]
}

# refuse_taken_ports MEMBER...: of these, by number.
refuse_taken_ports() {
  local i port owner
  for i; do
    for port in "$(client_port "$i")" "$(peer_port "$i")" "$(api_port "$i")"; do
      port_taken "$port" || continue
      owner=$(ss -Hltnp "sport = :$port" 2>/dev/null | sed -n 's/.*users:(("\([^"]*\)",pid=\([0-9]*\).*/\1, process \2/p' | sed -n 1p)
      say "dev: port $port is taken${owner:+ by $owner}."
      [[ $owner != etcd,* ]] ||
        say "     That looks like the service of Debian's etcd-server package; sudo systemctl stop etcd ends it."
      die "choose other ports: KEELSON_PORT_BASE=12000 ./dev up"
    done
  done
}

start_member() {
  local i=$1 name=${members[$1]} initial_cluster=
  local j
  for j in 0 1 2; do
    initial_cluster+=${initial_cluster:+,}${members[$j]}=http://127.0.0.1:$(peer_port "$j")
  done
  # A session of its own, so that Ctrl-C on this terminal does not reach it.
  setsid "$product/bin/keelson" server --name "$name" --data-dir "$PWD/$run/$name.etcd" \
    --listen-client-urls "$(client_url "$i")" --advertise-client-urls "$(client_url "$i")" \
    --listen-peer-urls "http://127.0.0.1:$(peer_port "$i")" \
    --initial-advertise-peer-urls "http://127.0.0.1:$(peer_port "$i")" \
    --initial-cluster "$initial_cluster" --initial-cluster-token keelson-dev --initial-cluster-state new \
    --bind-address 127.0.0.1 --secure-port "$(api_port "$i")" \
    --cert-dir "$PWD/$run/pki" --write-kubeconfig "$PWD/$run/$name.kubeconfig" \
    </dev/null >>"$run/$name.log" 2>&1 &
  echo $! >"$run/$name.pid"
}

# await_health NAME...: waits until all three members serve; fails as soon as the process of one, NAME.pid, has ended.
await_health() {
  local names=("$@")
  local deadline=$((SECONDS + ready_seconds_max)) i waiting=(0 1 2) still
  while ((${#waiting[@]})); do
    still=()
    for i in "${waiting[@]}"; do
      if is_healthy "$i"; then
        say "  ${members[$i]} serves etcd's API on 127.0.0.1:$(client_port "$i"), Kubernetes' on 127.0.0.1:$(api_port "$i")"
      elif ! kill -0 "$(cat "$run/${names[$i]}.pid")" 2>/dev/null; then
        say "  ${names[$i]} has ended; the end of $run/${names[$i]}.log:"
        tail -n 5 "$run/${names[$i]}.log" >&2
        return 1
      else
        still+=("$i")
      fi
    done
    waiting=("${still[@]}")
    ((${#waiting[@]} == 0)) && break
    ((SECONDS < deadline)) || {
      say "  not healthy after $ready_seconds_max s: ${waiting[*]/#/member }; see $run/*.log and $run/*/log"
      return 1
    }
    sleep 0.1
  done
}

# Three nodes with containers, or where there can be none, three members and hollow nodes: this never fails for want of
# rights or programs.
cluster_up() {
  local hollow=0 why
  if (($# == 2)) && [[ $1 == --hollow && $2 =~ ^[1-9][0-9]*$ ]]; then
    hollow=$2
  elif (($#)); then
    die "up knows only --hollow COUNT; ./dev help"
  fi
  [[ ${KEELSON_REGISTRIES:-none} =~ ^(none|[A-Za-z0-9.-]+:[0-9]+)$ ]] ||
    die "KEELSON_REGISTRIES='$KEELSON_REGISTRIES' is neither none nor HOST:PORT; without it, nodes use the real registries"
  if everything_runs "$hollow"; then die "everything runs already: ./dev status shows it, ./dev down ends it"; fi
  need_packages curl:curl
  is_built || build
  need_jdk
  if any_node; then
    nodes_up
  elif ((hollow)) || any_member; then
    members_up
  elif ! why=$(nodes_possible); then
    say "no nodes with containers: $why. Hollow ones, which run pods in name only, take their place."
    hollow=3
    members_up
  # In a process of its own, which ends at the first thing that fails, and with this one: ./dev down may follow.
  elif ! setpriv --pdeathsig KILL ./dev nodes-up; then
    stop_nodes
    say "no nodes with containers, see above. Hollow ones, which run pods in name only, take their place."
    hollow=3
    members_up
  fi
  ((hollow == 0)) || hollow_pid >/dev/null || start_hollow "$hollow"
  usage
}

everything_runs() {
  local name
  (($1 == 0)) || hollow_pid >/dev/null || return 1
  if any_node; then
    for name in "${nodes[@]}"; do node_pid "$name" >/dev/null || return 1; done
  else
    for name in "${members[@]}"; do member_pid "$name" >/dev/null || return 1; done
  fi
}

any_member() {
  local name
  for name in "${members[@]}"; do ! member_pid "$name" >/dev/null || return 0; done
  return 1
}

# Starts those that are missing, without nodes around them.
members_up() {
  local i absent=()
  for i in 0 1 2; do member_pid "${members[$i]}" >/dev/null || absent+=("$i"); done
  refuse_taken_ports "${absent[@]}"
  remember_ports
  ((${#absent[@]} == 0)) || say "starting ${#absent[@]} of three members ..."
  for i in "${absent[@]}"; do start_member "$i"; done
  if ! await_health "${members[@]}"; then
    ((${#absent[@]} < 3)) || stop_members
    exit 1
  fi
}

# Nodes in name only, which go to another member when theirs is gone; returns when all are registered.
start_hollow() {
  local deadline=$((SECONDS + ready_seconds_max))
  say "starting $1 hollow nodes ..."
  # Appending, as the members do, would show the readiness of an earlier start.
  setsid "$product/bin/keelson" hollow --nodes "$1" \
    --kubeconfig "$PWD/$run/m1.kubeconfig,$PWD/$run/m2.kubeconfig,$PWD/$run/m3.kubeconfig" \
    </dev/null >"$run/hollow.log" 2>&1 &
  echo $! >"$run/hollow.pid"
  until grep -q 'all nodes are registered' "$run/hollow.log"; do
    hollow_pid >/dev/null || die "the hollow nodes have ended: $(tail -n 2 "$run/hollow.log")"
    ((SECONDS < deadline)) || die "the hollow nodes are not registered after $ready_seconds_max s; see $run/hollow.log"
    sleep 0.1
  done
  say "  $1 nodes are registered"
}

# A member finds its peers where its data says, so data made on other ports is of no use here.
remember_ports() {
  local base=${KEELSON_PORT_BASE:-} before
  mkdir -p "$run"
  if [[ -e $run/port-base ]]; then
    before=$(<"$run/port-base")
    [[ $before == "$base" ]] || die "the data in ./$run belongs to KEELSON_PORT_BASE='$before':" \
      "use that, or remove the data with ./dev down --wipe"
  fi
  echo "$base" >"$run/port-base"
}

usage() {
  local pods="kubectl get pods --watch"
  ! any_node || pods="kubectl expose deployment web --port=80 --type=NodePort
  curl http://$(node_address 0):\$(kubectl get service web -o jsonpath={.spec.ports[0].nodePort})  # of any node"
  cat <<END

Three members are up$(! any_node || echo ", each in a node that runs pods"). Try:

  export KUBECONFIG=$PWD/$run/m1.kubeconfig
  kubectl get nodes
  kubectl create deployment web --image=nginx --replicas=3
  $pods
$(! any_node || printf '\n  ./dev node 1         # a shell in a node\n')
  export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$(endpoints)
  etcdctl put greeting hello
  etcdctl get greeting
  etcdctl endpoint status --write-out=table
  curl -s $(client_url 0)/health

Logs and data: ./$run   End everything: ./dev down
END
  command -v etcdctl >/dev/null || say "(etcdctl is in Debian's package etcd-client: sudo apt-get install -y etcd-client)"
  command -v kubectl >/dev/null || say "(kubectl: https://kubernetes.io/docs/tasks/tools/)"
}

cluster_status() {
  local i pid
  for i in 0 1 2; do
    if pid=$(node_pid "${nodes[$i]}"); then
      printf '%s  %s  process %s  ' "${nodes[$i]}" "$(node_address "$i")" "$pid"
    elif pid=$(member_pid "${members[$i]}"); then
      printf 'process %s  ' "$pid"
    else
      printf '%s  not running\n' "${members[$i]}"
      continue
    fi
    printf '%s  %s  %s\n' "${members[$i]}" "$(client_url "$i")" "$(health "$(client_port "$i")")"
  done
  ! pid=$(hollow_pid) || printf 'hollow nodes  process %s\n' "$pid"
}

cluster_down() {
  [[ $# == 0 || ($# == 1 && $1 == --wipe) ]] || die "down knows only --wipe; ./dev help"
  stop_members
  ((EUID != 0)) || stop_nodes
  [[ ${1:-} != --wipe ]] || wipe
}

stop_members() {
  local name pid pids=()
  if pid=$(hollow_pid); then
    kill "$pid"
    await_end "$pid"
    say "ended the hollow nodes"
  fi
  rm -f "$run/hollow.pid"
  for name in "${members[@]}"; do
    if pid=$(member_pid "$name"); then
      kill "$pid"
      pids+=("$pid")
    fi
  done
  for pid in "${pids[@]}"; do await_end "$pid"; done
  for name in "${members[@]}"; do rm -f "$run/$name.pid"; done
  ((${#pids[@]} == 0)) || say "ended ${#pids[@]} members"
}

wipe() {
  local name
  for name in "${members[@]}"; do rm -rf "${run:?}/$name.etcd" "$run/$name.log" "$run/$name.kubeconfig"; done
  for name in "${nodes[@]}"; do rm -rf "${run:?}/$name" "$run/$name.log"; done
  rm -rf "${run:?}/pki" "$run/port-base" "$run/hollow.log" "$run/network" "$run/join" "$run"/{registry,forwarder}.*
  rmdir "$run" 2>/dev/null || true
  say "removed their data"
}

await_end() {
  local deadline=$((SECONDS + stop_seconds_max))
  while kill -0 "$1" 2>/dev/null; do
    if ((SECONDS >= deadline)); then
      say "process $1 did not end within $stop_seconds_max s: killing it"
      kill -9 "$1" 2>/dev/null || true
      return
    fi
    sleep 0.05
  done
}
