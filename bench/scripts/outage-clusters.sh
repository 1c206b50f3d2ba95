# shellcheck shell=bash disable=SC2034 # outages.sh reads the variables
# The two sides of ./dev bench outages. Sourced by outages.sh.
# find_SIDE gets the programs and sets the column's title. start_SIDE starts a cluster on m1 to m3, leaves kubectl,
# admin.conf and ca.crt in the machines' /mnt, and sets api_address, store_directory and server_units.

# A tmpfs can shrink while in use. It would not survive a power cut, but m1 never boots again.
mount_store_disk() { on 1 "mkdir -p $store_directory && mount -t tmpfs -o size=2g,mode=700 disk $store_directory"; }

find_keelson() {
  command -v kubectl >/dev/null || die "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools"
  titles['keelson']=Keelson
  [[ ${KEELSON_AOT:-} != off ]] || titles['keelson']+=' without AOT caches'
}

start_keelson() {
  local machine ticket
  api_address=10.0.0.100 store_directory=/var/lib/keelson server_units=keelson-server
  progress "building and installing the package"
  install_template
  mv "${site:?}/share/kubectl" "$site/share/bin"
  if [[ ${KEELSON_AOT:-} != off ]]; then
    progress "training the AOT caches"
    train_template
  fi
  progress "starting three machines with keelson init and join"
  for machine in 1 2 3; do
    boot_new $machine
    on $machine 'install -D -t /var/lib/keelson-agent/images /mnt/busybox.tar'
  done
  mount_store_disk
  ticket=$(on 1 "keelson init --api-virtual-address=$api_address" | sed -n 's/.*keelson join --as=server //p')
  for machine in 2 3; do on $machine "keelson join --as=server $ticket" >/dev/null; done
  on 1 'cp /var/lib/keelson/pki/{admin.conf,ca.crt} /mnt'
}

find_kubernetes() {
  local bench_arguments=() etcd directory program
  need_kubernetes >&2
  directory=$(dirname "${KEELSON_TEST_KUBE_APISERVER:?}")
  kubernetes_programs=("$directory"/kube{adm,ctl,let,-apiserver,-controller-manager,-scheduler,-proxy})
  for program in "${kubernetes_programs[@]}"; do
    [[ -x $program ]] || die "$program is missing: install micromamba to fetch it, or use --only=keelson"
  done
  add_etcd
  etcd=${bench_arguments[0]#--etcd=}
  kubernetes_programs+=("$etcd")
  titles['kubernetes']="$("$directory/kubelet" --version), etcd $("$etcd" --version | sed -n 's/^etcd Version: //p')"
}

start_kubernetes() {
  local machine
  api_address=10.0.0.2 store_directory=/var/lib/etcd
  server_units='etcd kube-apiserver kube-controller-manager kube-scheduler'
  progress "starting three machines with kubeadm's settings"
  cp "${kubernetes_programs[@]}" bench/scripts/kubernetes-machine.sh "$site/share/bin"
  "${product:?}/bin/keelson" images save registry.k8s.io/pause:3.10 "$site/share/pause.tar"
  for machine in 1 2 3; do
    machines up $machine
    on $machine 'kubernetes-machine.sh install' >"$site/log" 2>&1 || die "setup of m$machine failed: $(tail "$site/log")"
  done
  mount_store_disk
  for machine in 1 2 3; do on $machine 'systemctl start etcd kube-apiserver'; done
  wait_for "the API" kubectl_on_m1 --request-timeout=10s get --raw /readyz
  # As after kubeadm init, and as with Keelson, m1 leads the controllers.
  on 1 "systemctl start $server_units"
  wait_for "the leaders" kubectl_on_m1 -n kube-system get lease kube-controller-manager kube-scheduler
  for machine in 1 2 3; do on $machine "systemctl start $server_units kubelet kube-proxy"; done
}
