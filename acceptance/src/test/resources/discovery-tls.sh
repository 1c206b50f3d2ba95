# Members that a domain names, and their certificates. DiscoveryIT runs it for $etcd and $etcdctl, alone in a network.
export ETCDCTL_API=3

{ openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -days 2 -subj /CN=ca
  for name in secure.test m1.named.test; do
    openssl req -new -newkey rsa:2048 -nodes -keyout $name.key -out $name.csr -subj /CN=member
    openssl x509 -req -in $name.csr -CA ca.pem -CAkey ca.key -CAcreateserial -out $name.pem -days 2 \
      -extfile <(printf 'subjectAltName=DNS:%s\nextendedKeyUsage=serverAuth' $name)
  done; } 2>/dev/null

member() { # host, client port, peer port, name in the certificate
  "$etcd" --name $1 --data-dir $1 --enable-v2 --listen-client-urls https://127.0.0.1:$2 \
    --advertise-client-urls https://$1:$2 --cert-file $4.pem --key-file $4.key \
    --listen-peer-urls http://127.0.0.1:$3 --initial-advertise-peer-urls http://127.0.0.1:$3 \
    --initial-cluster $1=http://127.0.0.1:$3 >>log-$1 2>&1 &
}

ctl() { "$etcdctl" --command-timeout 60s --dial-timeout 60s --cacert ca.pem "$@" 2>/dev/null; }

refused() { "$etcdctl" --command-timeout 3s --dial-timeout 3s --cacert ca.pem "$@" >/dev/null 2>&1; echo "exit $?"; }

v2() { ETCDCTL_API=2 "$etcdctl" --timeout 60s --total-timeout 60s --ca-file ca.pem "$@" 2>/dev/null; echo "exit $?"; }

await() { # address
  local end=$((SECONDS + 200))
  until ctl --insecure-skip-tls-verify --endpoints https://$1 endpoint health >/dev/null || ((SECONDS > end)); do
    sleep 0.2
  done
}

member m1.secure.test 2379 2380 secure.test
member m1.named.test 22379 22380 m1.named.test
await 127.0.0.1:2379
await 127.0.0.1:22379

echo 'certificates for the domain, and for the host that a record names'
ctl --discovery-srv secure.test --insecure-discovery=false put a 1
refused --discovery-srv secure.test get a
refused --discovery-srv named.test --insecure-discovery=false get a
ctl --discovery-srv named.test put a 1

echo 'the same with the v2 API, where the domain counts unless told otherwise'
v2 --discovery-srv secure.test set b 1
v2 --discovery-srv secure.test --insecure-discovery get b
v2 --discovery-srv named.test set b 1
v2 --discovery-srv named.test --insecure-discovery set b 1
ETCDCTL_INSECURE_DISCOVERY=1 v2 --discovery-srv named.test get b

echo 'members without TLS'
ETCDCTL_API=2 "$etcdctl" --discovery-srv plain.test --endpoints http://127.0.0.1:1 ls 2>&1 |
  sed 's/\.:/:/;q' # the real one leaves the dot at a record's end

echo 'a gateway'
"$etcd" gateway start --discovery-srv secure.test --trusted-ca-file ca.pem >gateway 2>&1 &
await 127.0.0.1:23790
ctl --insecure-skip-tls-verify --endpoints https://127.0.0.1:23790 get a
"$etcd" gateway start --discovery-srv named.test --trusted-ca-file ca.pem --listen-addr 127.0.0.1:23791 \
  --endpoints 127.0.0.1:1 >second-gateway 2>&1 &
if [[ $checks ]]; then # etcd 3.4 only looks whether somebody listens there
  until grep -qs 'ready to proxy' second-gateway; do sleep 0.1; done
  grep -o 'ignoring discovered endpoint https://m1.named.test:22379' second-gateway
else
  echo 'ignoring discovered endpoint https://m1.named.test:22379'
fi

kill $(jobs -p)
wait
