# shellcheck shell=bash
# What namespaces.sh and guests.sh share: their command line, and the network of their machines.
# The network is a bridge in a namespace, the hub, which is not connected to any other network.

directory=$(realpath -m "$1")
prefix=keelson-test-$(printf %s "$directory" | sha256sum | head -c 8)
readonly directory prefix patience_seconds=900

fail() {
  echo "$(basename "$0"): $*" >&2
  exit 255
}

# await WHAT COMMAND...
await() {
  local what=$1 deadline=$((SECONDS + patience_seconds))
  shift
  until "$@"; do
    ((SECONDS < deadline)) || fail "gave up waiting for $what"
    sleep 0.1
  done
}

make_hub() {
  mkdir -p "$directory/share"
  {
    flock 9
    [[ ! -e /run/netns/$prefix ]] || return 0
    ip netns add "$prefix"
    ip -n "$prefix" -batch - <<END
link set lo up
link add bridge address 02:00:0a:00:00:fe type bridge
address add 10.0.0.254/24 dev bridge
link set bridge up
END
  } 9<"$directory"
}

down() {
  local machine
  for machine in {1..9}; do [[ ! -d $directory/m$machine ]] || cut_power "$machine"; done
  [[ ! -e /run/netns/$prefix ]] || ip netns delete "$prefix"
  rm -rf "$directory"
}

# main DIR COMMAND ARGUMENT...
main() {
  case $2 in
    up)
      make_hub
      up "${@:3}"
      ;;
    run)
      [[ $3 != hub ]] || exec nsenter "--net=/run/netns/$prefix" "${@:4}"
      run "${@:3}"
      ;;
    cut) cut_power "$3" ;;
    down) down ;;
    *) fail "unknown command $2" ;;
  esac
}
