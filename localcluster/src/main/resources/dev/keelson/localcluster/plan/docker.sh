#!/bin/sh
# The docker command of a node. It starts the node's own Docker daemon at the first use, and then runs Docker's client.
# The daemon has its own containerd and keeps its data in the node's /var/lib/docker. It exits with the node.
set -eu

# `keelson up` puts these variables above this script.
: "${keelson:?}" "${cluster:?}" "${mirror:?}" "${proxy:?}" "${no_proxy_for:?}" "${etcd_image:?}" "${run:?}" "${log:?}"

fail() {
  echo "docker: $*" >&2
  exit 1
}

# Elsewhere, /run and /var/lib/docker are those of the machine's Docker.
[ -e "$run/keelson-local-node" ] || fail 'this command works only in a node: enter one with "keelson ssh"'

# The client beside the daemon supports its API version; another one on the PATH may not.
daemon=$(command -v dockerd) || fail 'Docker is not installed: run "sudo apt-get install docker.io" outside the node'
client=${daemon%/*}/../bin/docker
[ -x "$client" ] || fail 'the Docker client is not installed: run "sudo apt-get install docker-cli" outside the node'

# The node shares root's home directory with the machine, and so the contexts in ~/.docker.
export DOCKER_HOST="unix://$run/docker.sock"
unset DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY

is_started() {
  { read -r pid <"$run/dockerd.started" && read -r name <"/proc/$pid/comm"; } 2>/dev/null && [ "$name" = dockerd ]
}

# The machine's /etc/docker/daemon.json is visible here and may name the machine's data, so the daemon gets another.
# The agent has enabled forwarding; if Docker did, it would also drop every packet that is forwarded to others.
# Tutorials look into /sys/fs/cgroup/*/docker, and at GraphDriver, which containerd's image store does not report.
start() {
  echo "Starting Docker in this node ..." >&2
  cat >"$run/dockerd.json" <<END
{
  "registry-mirrors": ["http://$mirror"],
  "insecure-registries": ["$mirror"],
  "ip-forward": false,
  "exec-opts": ["native.cgroupdriver=cgroupfs"],
  "features": {"containerd-snapshotter": false}
}
END
  key=$(cat "$cluster/registry.key")
  (
    umask 022
    unset CONTAINERD_ADDRESS CONTAINERD_NAMESPACE HTTP_PROXY http_proxy https_proxy no_proxy
    export HTTPS_PROXY="http://node:$key@$proxy" NO_PROXY="$no_proxy_for"
    cd /
    exec setsid "$daemon" --config-file "$run/dockerd.json"
  ) </dev/null >>"$log" 2>&1 9>&- &
  echo $! >"$run/dockerd.started"
  tries=0
  until "$client" version >/dev/null 2>&1; do
    kill -0 $! 2>/dev/null || fail "the daemon exited at startup; $log ends with: $(tail -n 3 "$log")"
    [ $((tries += 1)) -lt 600 ] || fail "the daemon does not respond: see $log"
    sleep 0.2
  done
}

# Docker uses mirrors only for Docker Hub. Building this image takes seconds, so it is done only for those who run it.
load_etcd() {
  "$client" image inspect "$etcd_image" >/dev/null 2>&1 && return
  "$keelson" images save --dir "$cluster" "$etcd_image" - </dev/null | "$client" load --quiet >&2
}

case ${1:-help} in
  help | -h | --help | -v | --version) exec "$client" "$@" ;;
esac

(
  flock 9
  is_started || start
  case "$* " in
    run*" $etcd_image "* | create*" $etcd_image "*) load_etcd ;;
  esac
) 9>"$run/dockerd.lock"

case "$* " in
  "ps ") echo 'note: pods do not run in Docker; "crictl ps" lists their containers' >&2 ;;
  *" --sysctl"* | *" --net"*) ;;
  run*" --cap-drop"[=\ ]NET_BIND_SERVICE" "*)
    setting=net.ipv4.ip_unprivileged_port_start=1024
    echo "note: adding --sysctl $setting; since Docker 20.10, low ports need no capability without it" >&2
    shift
    set -- run --sysctl "$setting" "$@"
    ;;
esac

exec "$client" "$@"
