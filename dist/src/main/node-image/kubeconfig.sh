#!/bin/bash
# kubeconfig [PORT]: waits for the server in this container, and prints the administrator's kubeconfig for Docker's host,
# where the API is published on 127.0.0.1:PORT (default: 6443).
set -euo pipefail
readonly port=${1:-6443} file=/var/lib/keelson/pki/admin.conf patience_seconds=900

die() {
  echo "kubeconfig: $*" >&2
  exit 1
}

if (($# > 1)) || [[ ! $port =~ ^[1-9][0-9]{0,4}$ ]] || ((port > 65535)); then
  die "usage: kubeconfig [PORT], with the port of the host on which 6443 is published"
fi

# No pod can be created before its service account. The file may still have the container's former address.
is_ready() {
  local own_port
  own_port=$(sed -En 's/.*server: .*:([0-9]+)$/\1/p' $file) &&
    kubectl --kubeconfig=$file "--server=https://127.0.0.1:$own_port" --request-timeout=30s \
      get --raw /api/v1/namespaces/default/serviceaccounts/default
}

until is_ready &>/dev/null; do
  [[ ! -e /etc/keelson/config.yaml || -d /var/lib/keelson ]] || die "this is a node; run the command in the server"
  ((SECONDS < patience_seconds)) || die "the server is not ready after $patience_seconds seconds; see docker logs"
  sleep 2
done
sed -E "s,(server: https://).*,\1127.0.0.1:$port," $file
