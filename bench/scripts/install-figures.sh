# shellcheck shell=bash
# The last part of ./dev bench nodes: how long a cluster takes to set up from the package. Sourced by figures.sh.
# The machines are namespaces that share this machine's processors. Cold is without AOT caches, as right after the
# installation.

site=dist/target/bench-machines # ./dev bench outages sets its own
machine_script=namespaces.sh
site_kubectl=kubectl_on_m1

machines() { acceptance/scripts/machines/$machine_script $site "$@"; }

# on N SCRIPT
on() { machines run "$1" env KUBECONFIG=/var/lib/keelson/pki/admin.conf bash -ec "$2"; }

# wait_for WHAT COMMAND...: a precondition, without which there is no measurement.
wait_for() {
  local deadline=$((SECONDS + 300)) printed
  until printed=$("${@:2}" 2>&1); do
    if ((SECONDS > deadline)); then
      on 1 'journalctl --no-pager -n 30' >&2 || true
      $site_kubectl get nodes,pods -o wide --request-timeout=10s >&2 || true
      die "${side:+$side: }timed out waiting for $1: $printed"
    fi
    sleep 1
  done
}

# Machine 9 gets the package, and is the template of the others.
install_template() {
  ./dev package >/dev/null
  machines up 9
  cp dist/target/packages/keelson_*.deb "$(command -v kubectl)" $site/share
  "${product:?}/bin/keelson" images save nginx:1.27 $site/share/images.tar 2>/dev/null
  on 9 'ln -s /dev/null /etc/systemd/system/keelson-aot.service; KEELSON_AOT=off dpkg -i /mnt/*.deb' >/dev/null
  machines cut 9
}

train_template() {
  machines up 9
  on 9 /usr/lib/keelson/lib/train.sh >/dev/null 2>&1
  machines cut 9
}

boot_new() {
  rm -rf "${site:?}/m$1"
  cp -a $site/m9 "$site/m$1"
  machines up "$1"
}

# time_installation cold|warm
time_installation() {
  local began ticket
  boot_new 1
  on 1 'install -D -t /var/lib/keelson-agent/images /mnt/images.tar'
  began=$EPOCHREALTIME
  ticket=$(on 1 'keelson init' | sed -n 's/.*keelson join --as=server //p')
  on 1 '/mnt/kubectl create deployment web --image=nginx:1.27; /mnt/kubectl create service nodeport web --tcp=80 --node-port=30080
    timeout 300 sh -c "until curl -fs -m 1 10.0.0.1:30080; do sleep 0.1; done"' >/dev/null
  figure "keelson init, until a web page is served, $1" "$(since "$began")"

  boot_new 2
  began=$EPOCHREALTIME
  on 2 "keelson join --as=server $ticket" >/dev/null
  figure "keelson join --as=server, $1" "$(since "$began")"
  machines cut 2
  machines cut 1

  boot_new 1
  began=$EPOCHREALTIME
  on 1 'keelson up --no-kubeconfig --registries=none' >/dev/null 2>&1
  figure "keelson up with three nodes, $1" "$(since "$began")"
  machines cut 1
}

installation() {
  need_packages /lib/systemd/systemd:systemd zstd:zstd
  install_template
  figure "size of the .deb" "$(stat -c %s $site/share/*.deb | awk '{ printf "%.0f MB", $1 / 1e6 }')"
  time_installation cold
  train_template
  time_installation warm
  machines down
}
