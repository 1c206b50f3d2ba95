# shellcheck shell=bash
# Starts what a suite tests: Keelson or, if $reference is set, the real programs. Sourced by run.sh.
# Except for real nodes, all run in the suite's own namespaces, so the ports are fixed and nothing has to be stopped.

: "${work:?}" "${product:?}" "${cache:?}" "${checkout:?}"

# The Service kubernetes cannot point to 127.0.0.1, so the loopback interface gets this address too.
readonly api_address=198.51.100.1
readonly patience_seconds=300
readonly nodes_network=172.27 nodes_port_base=22900

etcd_program() {
  if [[ -n ${reference:-} ]]; then echo "$cache/etcd/root/usr/bin/etcd"; else echo "$product/bin/etcd"; fi
}

kubectl() { "$cache/kubectl/root/usr/bin/kubectl" "$@"; }

# spawn NAME COMMAND...: in the background, with NAME.log and NAME.pid.
spawn() {
  "${@:2}" </dev/null >>"$work/$1.log" 2>&1 &
  echo $! >"$work/$1.pid"
  disown
}

# crash NAME: kills what spawn has started.
crash() { kill -KILL "$(<"$work/$1.pid")"; }

# await COMMAND...: repeats it until it succeeds.
await() {
  local deadline=$((SECONDS + patience_seconds)) printed
  until printed=$("$@" 2>&1); do
    ((SECONDS < deadline)) || { say "gave up after $patience_seconds s: $*"$'\n'"$printed" && return 1; }
    sleep 0.5
  done
}

# start_member N: one of three members of a store, with the client port 2379N.
start_member() {
  spawn "member$1" "$(etcd_program)" --name="m$1" --data-dir="$work/member$1" \
    --{listen,advertise}-client-urls="http://127.0.0.1:2379$1" \
    --{listen,initial-advertise}-peer-urls="http://127.0.0.1:2380$1" \
    --initial-cluster=m1=http://127.0.0.1:23801,m2=http://127.0.0.1:23802,m3=http://127.0.0.1:23803
}

start_store() {
  local n
  for n in 1 2 3; do start_member $n; done
  for n in 1 2 3; do await curl -sf "http://127.0.0.1:2379$n/health"; done
}

# start_api DIRECTORY: a control plane without nodes, for $KUBECONFIG. The API server's command line has DIRECTORY.
start_api() {
  local home=$work/${1:?}
  if [[ -n ${reference:-} ]]; then
    start_kubernetes "$home"
  else
    spawn server "$product/bin/keelson" server --data-dir="$home" --advertise-address=$api_address \
      --write-kubeconfig="$KUBECONFIG" --list-removed-versions=false # as on a new cluster
    await test -s "$KUBECONFIG"
  fi
  await kubectl get serviceaccount default
}

start_kubernetes() {
  local home=$1 programs=${KEELSON_TEST_KUBE_APISERVER%/*} token
  token=$(openssl rand -hex 16)
  mkdir "$home"
  openssl genrsa -out "$home/accounts.key" 2048
  echo "$token,admin,admin,system:masters" >"$home/tokens.csv"
  spawn etcd "$(etcd_program)" --data-dir="$work/etcd"
  spawn server "$programs/kube-apiserver" --etcd-servers=http://127.0.0.1:2379 --cert-dir="$home" \
    --advertise-address=$api_address --service-cluster-ip-range=10.96.0.0/16 --allow-privileged \
    --authorization-mode=Node,RBAC --token-auth-file="$home/tokens.csv" \
    --service-account-issuer=https://kubernetes.default.svc --service-account-{,signing-}key-file="$home/accounts.key"
  await test -s "$home/apiserver.key" # written after the certificate
  {
    kubectl config set-cluster real --server=https://$api_address:6443 --certificate-authority="$home/apiserver.crt" \
      --embed-certs
    kubectl config set-credentials admin --token="$token"
    kubectl config set-context real --cluster=real --user=admin
    kubectl config use-context real
  } >/dev/null
  await kubectl get --raw=/readyz
  spawn controllers "$programs/kube-controller-manager" --kubeconfig="$KUBECONFIG" --leader-elect=false \
    --service-account-private-key-file="$home/accounts.key" --root-ca-file="$home/apiserver.crt"
  spawn scheduler "$programs/kube-scheduler" --kubeconfig="$KUBECONFIG" --leader-elect=false
}

# A control plane with three nodes that only simulate pods.
start_hollow_cluster() {
  start_api server
  spawn hollow "$product/bin/keelson" hollow --nodes=3 --kubeconfig="$KUBECONFIG"
  await grep -q 'all nodes are registered' "$work/hollow.log"
}

# start_nodes [DIRECTORY...]: three real nodes, which can pull the sample images, and those that finish_image has
# built in these directories. The real control plane gets hollow nodes instead.
start_nodes() {
  local storage=$checkout/target/conformance/images image
  [[ -z ${reference:-} ]] || { start_hollow_cluster; return; }
  mkdir -p "$storage/docker/registry/v2"
  for image; do cp -ru "$image/blobs" "$storage/docker/registry/v2" && cp -r "$image/repositories" "$_"; done
  logged "$work/up.log" "$product/bin/keelson" up --checkout --dir="$work/run" --registry-storage="$storage" \
    --no-kubeconfig --registries=none --network=$nodes_network --port-base=$nodes_port_base
  cp "$work/run/m1.kubeconfig" "$KUBECONFIG"
  await kubectl get serviceaccount default
}

# Keeps the logs of servers and agents.
stop_nodes() {
  [[ -d $work/run ]] || return 0
  (cd "$work/run" && cp --parents node?/log/*.log "$work") || say "  the nodes have left no logs"
  "$product/bin/keelson" down --checkout --dir="$work/run" --wipe >"$work/down.log" 2>&1 ||
    say "  failed to remove the nodes; see $work/down.log"
}
