# Members and clients that find each other by DNS. DiscoveryIT runs it for $etcd and $etcdctl, alone in a network. $founding is
# how members find each other at first.
export ETCDCTL_API=3
domain=example.test

member() { # number, client port, peer port, further flags
  "$etcd" --name "m$1" --data-dir "m$1" --enable-v2 --listen-client-urls "http://127.0.0.1:$2" \
    --advertise-client-urls "http://m$1.$domain:$2" --listen-peer-urls "http://127.0.0.1:$3" \
    --initial-advertise-peer-urls "http://m$1.$domain:$3" "${@:4}" >>"log-$1" 2>&1 &
}

ctl() { "$etcdctl" --command-timeout 60s --dial-timeout 60s "$@"; }

await() { # address: until all members are known there
  local end=$((SECONDS + 200))
  until [[ $(ctl --endpoints "$1" member list | grep -c 'started.*example.test.*example.test') == 3 ]] || ((SECONDS > end)); do
    sleep 0.2
  done 2>/dev/null
}

member 1 2379 2380 $founding
one=$!
member 2 22379 22380 $founding
member 3 32379 32380 $founding
await 127.0.0.1:2379
ctl member list -w simple | cut -d, -f2- | sort
ctl --discovery-srv $domain put a 1
ctl -d $domain --discovery-srv-name blue get a
ETCDCTL_DISCOVERY_SRV=$domain ctl get a --print-value-only
ETCDCTL_API=2 "$etcdctl" --discovery-srv $domain --insecure-discovery cluster-health 2>&1 | tail -n 1

echo 'a domain without records'
ctl --discovery-srv nobody.test get a 2>error
echo "exit $?"
ETCDCTL_API=2 "$etcdctl" --discovery-srv nobody.test --insecure-discovery ls 2>>error
echo "exit $?"
sed 's/ on 127.0.0.1:53//g' error # the real one names the server

echo 'a member that starts again asks nobody'
kill $one
wait $one 2>/dev/null
member 1 2379 2380 --discovery-srv nobody.test
await 127.0.0.1:2379
ctl --endpoints 127.0.0.1:2379 get a

echo 'a gateway'
"$etcd" gateway start --discovery-srv $domain --insecure-discovery >gateway 2>&1 &
await 127.0.0.1:23790
ctl --endpoints 127.0.0.1:23790 get a

kill $(jobs -p)
wait
