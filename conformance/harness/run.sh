#!/usr/bin/env bash
# run.sh NAME DIRECTORY: runs a prepared suite, which appends to DIRECTORY/results. Started by command.sh, in the root
# of the checkout, with the variables reference and only.
set -euo pipefail
: "${reference?start suites with ./dev conformance, which isolates them}"
readonly checkout=$PWD name=${1:?} work=${2:?}
# shellcheck disable=SC2034 # for the suites
readonly product=$checkout/dist/target/keelson files=$checkout/conformance/suites/$name

say() { printf '%s\n' "$*" >&2; }

# shellcheck source=conformance/harness/cache.sh
source conformance/harness/cache.sh
# shellcheck source=conformance/harness/servers.sh
source conformance/harness/servers.sh
# shellcheck source=conformance/harness/results.sh
source conformance/harness/results.sh
# shellcheck source=/dev/null
source "conformance/suites/$name.sh"

# The path of a Unix socket must be short.
TMPDIR=$(mktemp -d)
trap 'stop_nodes; rm -rf "${TMPDIR:?}"' EXIT
trap 'exit 130' INT TERM
export TMPDIR HOME=$work KUBECONFIG=$work/kubeconfig LANG=C.UTF-8
# As in the acceptance tests: these servers end before C2 would pay.
export KEELSON_JAVA_OPTS="-XX:TieredStopAtLevel=1 ${KEELSON_JAVA_OPTS:-}"
unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY XDG_{CACHE,CONFIG,DATA,STATE}_HOME LC_ALL
# Only as the first process of new namespaces, and not beside real nodes.
if (($$ == 1)); then
  ip link set lo up
  ip address add "$api_address" dev lo
fi
cd "$work"
run
