#!/usr/bin/env bash
# Makes a machine of ./dev bench outages a server and node of Kubernetes. Runs inside it: kubernetes-machine.sh install|boot
# kubeadm writes the keys and command lines. systemd runs the programs, because no registry is reachable.
# Every timeout and toleration keeps its default.
set -euo pipefail
if [[ $0 != /mnt/bin/* || $HOSTNAME != m[123] ]]; then
  echo "kubernetes-machine.sh must run inside a machine of ./dev bench outages" >&2
  exit 1
fi
readonly number=${HOSTNAME#m} config=/etc/kubernetes units=/usr/lib/systemd/system
readonly address=10.0.0.$number

# unit NAME COMMAND [SETTING...]
unit() {
  printf '%s\n' '[Unit]' StartLimitIntervalSec=0 '[Install]' WantedBy=multi-user.target \
    '[Service]' "ExecStart=$2" Restart=always RestartSec=2 "${@:3}" >"$units/$1.service"
  systemctl enable --no-reload "$1"
}

# The command line in a static pod's manifest, without two flags that etcd before 3.6 lacks.
command_of() {
  sed -n '/--feature-gates=InitialCorruptCheck\|--watch-progress-notify-interval/d; s/^    - --/--/p' \
    "$config/manifests/$1.yaml" | xargs echo "/mnt/bin/$1"
}

install_server() {
  local name members=m1=https://10.0.0.1:2380,m2=https://10.0.0.2:2380,m3=https://10.0.0.3:2380
  cat >kubeadm.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $address}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
etcd: {local: {extraArgs: [{name: initial-cluster, value: "$members"}]}}
END
  ((number == 1)) || tar -xf /mnt/keys.tar
  for name in certs kubeconfig control-plane; do kubeadm init phase $name all --config=kubeadm.yaml; done
  kubeadm init phase etcd local --config=kubeadm.yaml
  kubeadm kubeconfig user --client-name=system:kube-proxy --config=kubeadm.yaml >proxy.conf
  if ((number == 1)); then
    tar -cf /mnt/keys.tar pki/{ca,sa,front-proxy-ca,etcd/ca}.*
    cp super-admin.conf /mnt/admin.conf
    cp pki/ca.crt /mnt
  fi
  for name in etcd kube-apiserver kube-controller-manager kube-scheduler; do unit $name "$(command_of $name)"; done
}

install_node() {
  mkdir -p /etc/cni/net.d
  cat >/etc/cni/net.d/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "ptp",
  "ipam": {"type": "host-local", "subnet": "10.244.$number.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
  cat >containerd.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10"
restrict_oom_score_adj = true
cni = {bin_dir = "/usr/lib/cni"}
END
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# These keep kubelet away from what it shares with the real machine, and independent of it.
protectKernelDefaults: true
oomScoreAdj: 0
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
END
  unit containerd "containerd --config=$config/containerd.toml" Type=notify Delegate=yes KillMode=process
  unit kubelet "/mnt/bin/kubelet --config=$config/kubelet.yaml --kubeconfig=$config/kubelet.conf --node-ip=$address" \
    "ExecStartPre=$0 boot"
  unit kube-proxy "/mnt/bin/kube-proxy --kubeconfig=$config/proxy.conf --conntrack-max-per-core=0 --oom-score-adj=0"
  systemctl daemon-reload
  systemctl start containerd
  ctr -n k8s.io images import /mnt/pause.tar
  ctr -n k8s.io images import /mnt/busybox.tar
}

boot() {
  local other setting file
  echo 1 >/proc/sys/net/ipv4/ip_forward
  for other in 1 2 3; do ((other == number)) || ip route replace "10.244.$other.0/24" via "10.0.0.$other"; done
  ln -sf null /dev/kmsg
  # kubelet requires these values, but the kernel is the real machine's. So it reads them from files.
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    mount --bind -o ro "$file" "/proc/sys/${setting%=*}"
  done
}

if [[ ${1:?expected install or boot} == boot ]]; then
  boot
else
  rm -rf $config # the machine's /etc begins as a copy of the real one
  mkdir $config
  cd $config
  install_server
  install_node
fi
