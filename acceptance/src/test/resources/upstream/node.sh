#!/usr/bin/env bash
# Replaces the agent of a node of ./dev up with the real kubelet and kube-proxy: node.sh PROGRAMS [SERVER [SETTING...]]
# Runs inside the node, with an administrator's KUBECONFIG. Keeps the agent's configuration of containerd and CNI.
# SERVER is the address of the API server (default: this node's). Each SETTING is a line of kubelet's configuration.
set -euo pipefail
[[ -e /run/keelson-local-node ]] || { echo "node.sh must run inside a node of ./dev up" >&2 && exit 1; }
programs=$1
node=$(hostname)
own=$(dirname "$KUBECONFIG")/$node
address=$(hostname -i)
server=${2:-$address}
address6=$(ip -6 -o address show dev eth0 scope global | grep -oPm1 'inet6 \K[^/]+' || true)
PATH=$programs:$PATH
dns=$(kubectl -n kube-system get service kube-dns -o 'jsonpath={.spec.clusterIP}')
mkdir -p /var/lib/kubelet/volume-plugins
cd /var/lib/kubelet

# kubelet wants these values, but they are shared with the machine. So it reads them from files, and cannot write.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  file=$(mktemp -p /run)
  echo "${setting#*=}" >"$file"
  mount --bind -o ro "$file" "/proc/sys/${setting%=*}"
done

# write_kubeconfig FILE TOKEN
write_kubeconfig() {
  kubectl --kubeconfig="$1" config set-cluster c --server="https://$server:6443" --certificate-authority="$own/../pki/ca.crt"
  kubectl --kubeconfig="$1" config set-credentials u --token="$2"
  kubectl --kubeconfig="$1" config set-context c --cluster=c --user=u
  kubectl --kubeconfig="$1" config use-context c
}
kubectl -n kube-system create secret generic bootstrap-token-abcdef --type=bootstrap.kubernetes.io/token \
  --from-literal={token-id=abcdef,token-secret=0123456789abcdef,usage-bootstrap-authentication=true} \
  --from-literal=auth-extra-groups=system:bootstrappers:keelson:nodes
write_kubeconfig bootstrap.conf abcdef.0123456789abcdef
kubectl -n kube-system create serviceaccount kube-proxy
kubectl create clusterrolebinding kube-proxy --clusterrole=system:node-proxier --serviceaccount=kube-system:kube-proxy
write_kubeconfig proxy.conf "$(kubectl -n kube-system create token kube-proxy)"

# With rotateCertificates, kubelet would send anonymous requests until it has a certificate, and log each refusal.
cat >config.yaml <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $own/../pki/ca.crt}}
containerRuntimeEndpoint: unix:///run/keelson/containerd/containerd.sock
serverTLSBootstrap: true
clusterDNS: [$dns]
clusterDomain: cluster.local
# The rest keeps kubelet away from what the node shares with the machine, and independent of it.
protectKernelDefaults: true
volumePluginDir: /var/lib/kubelet/volume-plugins
oomScoreAdj: 0
maxOpenFiles: $(ulimit -Hn)
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
$(printf '%s\n' "${@:3}")
YAML

# The node's init restarts a service that exits, so the agent's script must change first.
printf '#!/bin/sh\nexec sleep infinity\n' >"$own/services/agent"
agent=$(ss -Hltnp 'sport = :10250' | grep -oPm1 'pid=\K\d+')
runtime=$(ss -Hlxp src /run/keelson/containerd/containerd.sock | grep -oPm1 'pid=\K\d+')
resolver=$(ss -Hltnp 'sport = :10253' | grep -oPm1 'pid=\K\d+')
for pid in "$agent" "$runtime" "$resolver"; do
  kill "$pid" 2>/dev/null || true
  tail --pid="$pid" --sleep-interval=0.1 -f /dev/null
done
ip address del "$dns/32" dev lo
nft list tables | grep keelson | while read -r table; do nft "delete $table"; done
kubectl delete node "$node"

start() { setsid --fork "$@" </dev/null &>"$own/log/$1.log"; }
start containerd --config /var/lib/keelson-agent/containerd/config.toml
ctr --address /run/keelson/containerd/containerd.sock --connect-timeout 2m version
start kubelet --config=config.yaml --bootstrap-kubeconfig=bootstrap.conf --kubeconfig=kubelet.conf \
  --node-ip="$address${address6:+,$address6}"
kubectl wait --for=create "node/$node" --timeout=3m
# The size of the conntrack table is also shared with the machine.
start kube-proxy --kubeconfig=proxy.conf --proxy-mode=nftables --nodeport-addresses=primary \
  --conntrack-max-per-core=0 --oom-score-adj=0
