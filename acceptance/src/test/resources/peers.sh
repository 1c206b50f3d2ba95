# shellcheck shell=bash disable=SC2154 # PeersIT sets the variables
# Members with unusual peer URLs. Usage: peers.sh CASE, in an empty directory, with $etcd, $etcdctl and $keelson set.
set -eu
export ETCDCTL_API=3
declare -A pids
trap '{ kill -9 "${pids[@]}"; wait; } 2>/dev/null || true' EXIT

member() { # name, peer URL, further flags
  "$etcd" --name "$1" --listen-client-urls "unix://$1:0" --advertise-client-urls "unix://$1:0" \
    --listen-peer-urls "$2" --initial-advertise-peer-urls "$2" "${@:3}" >>"$1.log" 2>&1 &
  pids[$1]=$!
}

crash() { { kill -9 "${pids[$1]}"; wait "${pids[$1]}"; } 2>/dev/null || true; unset "pids[$1]"; }

ctl() { "$etcdctl" --endpoints "unix://$1:0" "${@:2}"; }

await() {
  local end=$((SECONDS + 120))
  until "$@" >last 2>&1; do
    ((SECONDS < end)) || { echo "timed out: $*"; tail -n 20 last ./*.log; exit 1; }
    sleep 0.1
  done
}

certificates() { # each name is the common name of one
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -out ca.pem -days 2 -subj /CN=ca
  for name in "$@"; do
    openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout "$name.key" -subj "/CN=$name" |
      openssl x509 -req -CA ca.pem -CAkey ca.key -CAcreateserial -out "$name.pem" -days 2 \
        -extfile <(echo "subjectAltName=DNS:localhost,DNS:*.$name.test")
  done
} 2>/dev/null

tls() { echo "--peer-cert-file=$1.pem --peer-key-file=$1.key --peer-trusted-ca-file=ca.pem --peer-client-cert-auth"; }

sockets() { # scheme, further flags
  local a=$1://localhost:1 b=$1://$PWD/b.socket
  member a "$a" "${@:2}"
  await ctl a put k 1
  ctl a member add b --peer-urls "$b" >/dev/null
  member b "$b" --initial-cluster "a=$a,b=$b" --initial-cluster-state existing "${@:2}"
  await ctl b put k 2
  crash a
  member a "$a" "${@:2}"
  await ctl a put k 3
  await ctl b get k --print-value-only
  cat last
}

plain_sockets() { sockets unix; }

secure_sockets() {
  certificates good
  # shellcheck disable=SC2046 # several flags
  sockets unixs $(tls good) --peer-cert-allowed-hostname=A.good.test
}

# Prints the first line of a log with both texts, without what varies.
logged() {
  await grep -m 1 "\"msg\":\"$2\".*$3" "$1.log"
  sed 's/"ts":"[^"]*",//; s/"caller":"[^"]*",//; s/"logger":"[^"]*",//' last
}

# shellcheck disable=SC2046 # several flags
refused() {
  certificates good bad
  local cluster=--initial-cluster=a=unixs://localhost:1,b=unixs://localhost:2
  member a unixs://localhost:1 $cluster $(tls good) --peer-cert-allowed-cn=good --listen-client-urls=unixs://a:0 \
    --cert-file=good.pem --key-file=good.key --trusted-ca-file=ca.pem --client-cert-allowed-hostname=a.good.test
  member b unixs://localhost:2 $cluster $(tls bad)
  logged a 'rejected connection on peer endpoint' authentication
  logged b 'failed to reach the peer URL' 'remote error'
  await test -S a:0
  curl -s -m 60 --unix-socket a:0 --cacert ca.pem --cert bad.pem --key bad.key https://localhost/version || true
  logged a 'rejected connection on client endpoint' authentication
}

# Needs namespaces of its own for network and mounts. The old address of b is silent, as that of a deleted pod.
moved() {
  b_is_at() { printf '127.0.0.1 localhost a.test %s\n%s b.test\n' "$HOSTNAME" "$1" >hosts; }
  b_is_at 127.0.0.2
  mount --bind hosts /etc/hosts
  echo 'hosts: files' >nsswitch.conf
  mount --bind nsswitch.conf /etc/nsswitch.conf
  local cluster=--initial-cluster=a=http://a.test:1,b=http://b.test:2 api=https://127.0.0.1:6443
  b() {
    member b http://b.test:2 $cluster "--listen-peer-urls=http://$1:2" "--listen-client-urls=unix://b:0,http://$1:3"
  }
  # shellcheck disable=SC2317 # await calls it
  kube() { curl -sfk -m 1 -H 'Authorization: Bearer secret' "$api/api/v1/namespaces/default"; }
  member a http://a.test:1 $cluster --listen-peer-urls=http://127.0.0.1:1
  b 127.0.0.2
  await ctl b put k 1
  "$etcd" gateway --endpoints=b.test:3 --listen-addr=127.0.0.1:4 start >gateway.log 2>&1 &
  pids[gateway]=$!
  echo 'secret,admin,1,system:masters' >tokens.csv
  "$keelson" apiserver --etcd-servers=http://b.test:3 --cert-dir=pki --token-auth-file=tokens.csv >api.log 2>&1 &
  pids[api]=$!
  await curl -sf -m 1 http://127.0.0.1:4/version
  await kube

  nft 'add table ip t; add chain ip t c { type filter hook input priority 0; }
    add rule ip t c ip daddr 127.0.0.2 drop; add rule ip t c ip saddr 127.0.0.2 drop'
  crash b
  b 127.0.0.3
  await curl -sf -m 1 http://127.0.0.3:3/version
  b_is_at 127.0.0.3
  curl -sf -m 60 http://127.0.0.1:4/version >/dev/null && echo 'the gateway finds it at once'
  await ctl a put k 2
  await kube
  echo 'the member and the API server find it'
}

"$1"
