#!/usr/bin/env bash
# Makes the caches PRODUCT/lib/*.aot: runs one member and, at the same time, one control plane with a hollow node, on free
# ports with data in a temporary directory, asks them a little, ends them; Java writes each cache as its process exits. Fails,
# with a reason, whenever anything does not go as planned, and leaves PRODUCT as it was.
set -euo pipefail

product=$(readlink -f "$1")
work=$(mktemp -d)
mkdir "$work/made"
training=()
finish() {
  ((${#training[@]} == 0)) || kill "${training[@]}" 2>/dev/null || true
  wait
  rm -rf "$work"
}
trap finish EXIT

# What a training runs. Each of the two is a shell of its own, with these variables for itself.
pid=
hollow=
end_programs() {
  local each
  for each in $pid $hollow; do kill -9 "$each" 2>/dev/null || true; done
}

# A port that nobody listens on, below the range that the kernel gives to outgoing connections. Each training has half of
# them: a port that one has found is free for the other until a program listens there.
free_port() {
  local port
  while port=$((first_port + RANDOM % 5000)); do
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

# run LOG PROGRAM [ARGUMENT...]: starts a member in the background and waits for the line that says it is ready.
run() {
  local log=$1 program=$2
  shift 2
  client=$(free_port)
  peer=$(free_port)
  : >"$log"
  "$program" "$@" --name training --data-dir "$work/$(basename "$program")" \
    --listen-client-urls "http://127.0.0.1:$client" --advertise-client-urls "http://127.0.0.1:$client" \
    --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
    --initial-cluster "training=http://127.0.0.1:$peer" >"$log" 2>&1 &
  pid=$!
  local deadline=$((SECONDS + 180))
  until grep -q "$ready" "$log"; do
    kill -0 $pid 2>/dev/null || {
      tail -n 20 "$log"
      echo "$program ended before it was ready"
      exit 1
    }
    ((SECONDS < deadline)) || {
      echo "$program was not ready after 180 s"
      exit 1
    }
    sleep 0.1
  done
}

stop() {
  kill "$pid"
  wait "$pid" || true # Java answers SIGTERM with status 143
  pid=
}

# learn CACHE COMMAND-LINE...: runs our own etcdctl. Its caches have no profiles for the compiler, because a command is over
# before they pay for being read.
learn() {
  local cache=$1
  shift
  KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} -XX:-AOTRecordTraining" KEELSON_AOT_TRAINING=$work/$cache \
    ETCDCTL_API=3 ETCDCTL_ENDPOINTS=127.0.0.1:$client "$product/bin/etcdctl" "$@"
}

train_member() {
  trap end_programs EXIT
  first_port=20000
  ready='ready to serve client requests'
  KEELSON_AOT_TRAINING=$work/etcd.aot run "$work/etcd.log" "$product/bin/etcd"

  learn etcdctl-keys.aot "put a 1" "get a" "get --prefix a" "del b"
  learn etcdctl.aot "put a 1" "put a 2 --prev-kv" "get a" "get --prefix a -w json" "get a -w fields" "del b" "get" \
    "get a --rev=99" "version" "get --help" "lease grant 60" "lease list" "member list -w table" "endpoint status" \
    "endpoint health" "user add a:b" \
    "ETCDCTL_API=2 --endpoints http://127.0.0.1:$client set /a 1" \
    "ETCDCTL_API=2 --endpoints http://127.0.0.1:$client -o json get /a" \
    "ETCDCTL_API=2 --endpoints http://127.0.0.1:$client ls -r /" \
    "ETCDCTL_API=2 --endpoints http://127.0.0.1:$client get /none" \
    "ETCDCTL_API=2 --endpoints http://127.0.0.1:$client member list" "ETCDCTL_API=2 --help"

  # What does not answer in time on a busy machine is not learnt, and that is all.
  if command -v etcdctl >/dev/null; then
    export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=127.0.0.1:$client
    lease=$(etcdctl lease grant 60 | cut -d' ' -f2) || true
    etcdctl put a 1 --lease="$lease" || true
    etcdctl get --prefix '' || true
    etcdctl del b || true
    printf 'value("a") = "1"\n\nput a 2\n\nget a\n\n' | etcdctl txn || true
    timeout 2 etcdctl watch a --rev=1 || true
    etcdctl endpoint status || true
  fi
  if command -v curl >/dev/null; then
    curl -sS "http://127.0.0.1:$client/health" "http://127.0.0.1:$client/metrics" "http://127.0.0.1:$client/version" || true
  fi

  # Ten thousand puts, from which Java learns which code is hot and what it usually does. A later start compiles that first.
  ETCDCTL_API=3 ETCDCTL_ENDPOINTS=127.0.0.1:$client "$product/bin/etcdctl" check datascale --load=s || true

  stop
  mv "$work/etcd.aot" "$work"/etcdctl*.aot "$work/made"
}

# The control plane, asked by curl what kubectl would ask.
train_cluster() {
  trap end_programs EXIT
  first_port=25000
  printf 'training,admin,1,"system:masters"\n' >"$work/users"
  secure=$(free_port)
  ready='Serving securely'
  KEELSON_AOT_TRAINING=$work/keelson.aot run "$work/keelson.log" "$product/bin/keelson" server \
    --bind-address 127.0.0.1 --secure-port "$secure" --token-auth-file "$work/users" --cert-dir "$work/pki" \
    --write-kubeconfig "$work/kubeconfig"
  ask() {
    local target=$1
    shift
    curl -sS --cacert "$work/pki/ca.crt" -H 'Authorization: Bearer training' "$@" "https://127.0.0.1:$secure$target"
  }
  api() { ask "$@" -o /dev/null || true; }
  json='Content-Type: application/json'
  pods=/api/v1/namespaces/default/pods
  pod='{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},"spec":{"containers":[{"name":"c","image":"i"}]}}'
  deployment='{"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"d"},"spec":{"replicas":2,
    "selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},
    "spec":{"containers":[{"name":"c","image":"i"}]}}}}'
  api /api
  api /apis -H 'Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
  api $pods -H "$json" -d "$pod"
  api /apis/apps/v1/namespaces/default/deployments -H "$json" -d "$deployment"
  api $pods -H 'Accept: application/json;as=Table;v=v1;g=meta.k8s.io'
  api $pods/p -X PATCH -H 'Content-Type: application/strategic-merge-patch+json' -d '{"metadata":{"labels":{"a":"b"}}}'
  api "$pods/p?fieldManager=t" -X PATCH -H 'Content-Type: application/apply-patch+yaml' \
    -d '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","labels":{"c":"d"}}}'
  api "$pods?watch=true&timeoutSeconds=1&resourceVersion=0"
  api /api/v1/nodes
  api $pods/p -X DELETE
  api /openapi/v3
  api /readyz

  # A node's agent does what hollow nodes do, and more, which that program loads when it is trained. An agent has to be small,
  # so it takes from its cache what it needs when it needs it, and not all at its start.
  KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} -XX:-AOTClassLinking" KEELSON_AOT_TRAINING=$work/agent.aot \
    "$product/bin/keelson" hollow --nodes=1 --kubeconfig "$work/kubeconfig" >"$work/hollow.log" 2>&1 &
  hollow=$!
  deadline=$((SECONDS + 60))
  until ask $pods | grep '"phase": *"Running"' >/dev/null || ((SECONDS > deadline)); do sleep 0.2; done
  kill "$hollow"
  wait "$hollow" || true
  hollow=
  stop
  mv "$work/keelson.aot" "$work/agent.aot" "$work/made"
}

train_member &
training+=($!)
if command -v curl >/dev/null; then
  train_cluster &
  training+=($!)
fi
for each in "${training[@]}"; do wait "$each"; done
training=()
mv "$work"/made/* "$product/lib"
