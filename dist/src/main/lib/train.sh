#!/usr/bin/env bash
# Creates the AOT caches, the *.aot files beside this script, which halve the start time of Keelson's programs.
#
#   train.sh               train now
#   train.sh --if-needed   train only if a cache is missing or outdated
#   train.sh --background  the same, at the lowest priority and with less memory
#   train.sh --stop        stop a training that runs
#
# A training runs three etcd members, and a control plane with a hollow node, on temporary data. Java writes each cache as its
# process exits, and the cache is then renamed into place. So a training may be killed at any time, and a cluster may run
# on the same machine. The package keelson-etcd has no control plane, and trains only the members.
set -euo pipefail

script=$(readlink -f "$0")
home=${script%/lib/*}
work=$home/lib/training.tmp
mode=${1:-}
readonly limit_seconds=3600 memory_needed_mb=900

die() {
  echo "train.sh: $*" >&2
  exit 1
}

# A port that nobody listens on, below the range that the kernel gives to outgoing connections. Each port of a training
# has its own range, because a port that was found stays free until the program listens on it.
free_port() {
  local port
  while port=$(($1 + RANDOM % 500)); do
    (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null || break
  done
  echo "$port"
}

# A member compiles in advance what was compiled in its training. So only code that requests run may reach C1, and not
# the loops of a start. It has to reach C2 as well within a short training, however long the compiler's queue is.
readonly profiling='-XX:Tier3InvocationThreshold=500 -XX:Tier3MinInvocationThreshold=500 -XX:Tier3LoadFeedback=9999
  -XX:Tier4InvocationThreshold=700 -XX:Tier4MinInvocationThreshold=700 -XX:Tier4LoadFeedback=9999
  -XX:Tier3InvokeNotifyFreqLog=8 -XX:Tier3DelayOn=9999 -XX:TieredCompileTaskTimeout=3600000'

# These load classes, link lambdas and list locales. A training does enough of that to compile them, but a member does
# not, and C2 would spend its first seconds on them.
readonly start_only=(jdk/internal/{classfile,constant,jimage,loader}/ java/lang/{classfile/,ClassLoader} java/net/URL
  java/util/{jar/,zip/Zip,zip/Inflater,Locale} sun/util/locale/ sun/security/jca/ java/security/Provider org/bouncycastle/
  java/lang/invoke/{BootstrapMethodInvoker,InnerClassLambda,InvokerBytecode,MemberName,TypeConverting}
  java/lang/invoke/Method{HandleNatives,Handles,Type})

# await_ready PID LOG TEXT
await_ready() {
  local deadline=$((SECONDS + ready_seconds))
  until grep -qs "$3" "$2"; do
    kill -0 "$1" 2>/dev/null || die "a server exited before it was ready: $(tail -n 20 "$2")"
    ((SECONDS < deadline)) || die "a server was not ready after $ready_seconds s: $(tail -n 20 "$2")"
    sleep 0.1
  done
}

# conclude CACHE PID: waits for a server's compiler, and lists the classes that it has initialized, for AotClassInitializer.
conclude() {
  local deadline=$((SECONDS + ready_seconds))
  # The cache knows only of compilations that have begun. C2's thread sleeps when its queue is empty.
  while grep -qs '(C2 Compiler[^)]*) R' "/proc/$2"/task/*/stat && ((SECONDS < deadline)); do
    sleep 0.5
  done
  # The names of generated classes contain a plus sign, and are left out.
  sed -n "s/^[0-9]* Initializing '\([A-Za-z0-9_$/]*\)'.*/\1/p" "$1.init" | tr / . >"$1.classes"
}

# client CLASS ARGUMENT...: runs a class of dev.keelson.dist.training.
client() {
  "$java_home/bin/java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp "$(printf %s: "$home"/lib/*.jar)" "dev.keelson.dist.training.$1" "${@:2}"
}

stop() {
  kill "$1"
  wait "$1" || true # Java answers SIGTERM with status 143
}

# The launchers use a cache only with a matching .id file, so that goes first and comes last.
publish() {
  local cache
  for cache; do
    chmod 644 "$work/run/$cache".aot{,.id}
    sync -f "$work/run/$cache.aot"
    rm -f "$home/lib/$cache.aot.id"
    [[ ! -f $cache.classes ]] || install -m 644 "$cache.classes" "$home/lib/$cache.aot.classes"
    mv -f "$work/run/$cache".aot{,.id} "$home/lib"
  done
}

# learn CACHE COMMAND-LINE...: runs our own etcdctl. Its caches have no profiles for the compiler, because a command is over
# before they pay for being read.
learn() {
  local cache=$1
  shift
  KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} -XX:-AOTRecordTraining" KEELSON_AOT_TRAINING=$work/run/$cache.aot \
    "$home/bin/etcdctl" "$@"
}

# get URL PATH: a request over HTTP/1.
get() (
  exec 3<>"/dev/tcp/127.0.0.1/${1##*:}"
  printf 'GET %s HTTP/1.1\r\nHost: training\r\nConnection: close\r\n\r\n' "$2" >&3
  cat <&3 >/dev/null
)

# Starts three members, of which the first learns. It serves clients with and without TLS.
# Sets pid, others, client (the first member's plain URL) and urls (all client URLs).
start_members() {
  local peers=() scheme=http number member listen tls learning
  learning="$profiling $quick_to_settle -Xlog:class+init:etcd.init:none:filecount=0 -XX:CompileCommand=quiet"
  learning+=$(printf ' -XX:CompileCommand=exclude,%s*.*' "${start_only[@]}")
  for number in 0 1 2 3; do
    ((number != 1)) || scheme=https
    urls+=("$scheme://127.0.0.1:$(free_port $((20000 + number * 500)))")
    scheme=http
    ((number == 3)) || peers+=("http://127.0.0.1:$(free_port $((22000 + number * 500)))")
  done
  client=${urls[0]}
  for number in 0 1 2; do
    listen=${urls[number + 1]}
    tls=()
    ((number > 0)) || listen=$client,$listen tls=(--auto-tls)
    member=("$home/bin/etcd" --name "m$number" --data-dir "$work/run/m$number" "${tls[@]}"
      --listen-client-urls "$listen" --advertise-client-urls "$listen"
      --listen-peer-urls "${peers[number]}" --initial-advertise-peer-urls "${peers[number]}"
      --initial-cluster "m0=${peers[0]},m1=${peers[1]},m2=${peers[2]}")
    if ((number == 0)); then
      KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} $learning" KEELSON_AOT_TRAINING=$work/run/etcd.aot \
        "${member[@]}" >m0.log 2>&1 &
      pid=$!
    else
      KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=1 "${member[@]}" >"m$number.log" 2>&1 &
      others+=($!)
    fi
  done
  await_ready "$pid" m0.log 'ready to serve client requests'
}

train_member() {
  local urls=() others=()
  start_members
  export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=$client

  # The server cancels the watch of an empty range. The first member also has a URL with TLS.
  local pem=m0/fixtures/client
  learn etcdctl-keys "put a 1" "get a" "get --prefix a" "del b"
  learn etcdctl "put a 1" "put a 2 --prev-kv" "get a" "get --prefix a -w json" "get a -w fields" "del b" "get" \
    "get a --rev=99" "version" "get --help" "lease grant 60" "lease list" "member list -w table" "endpoint status" \
    "endpoint health" "user add a:b" "lock l true" "watch b a" \
    "endpoint status --cluster --cacert=$pem/cert.pem --cert=$pem/cert.pem --key=$pem/key.pem" \
    "ETCDCTL_API=2 --endpoints $client set /a 1" \
    "ETCDCTL_API=2 --endpoints $client -o json get /a" \
    "ETCDCTL_API=2 --endpoints $client ls -r /" \
    "ETCDCTL_API=2 --endpoints $client get /none" \
    "ETCDCTL_API=2 --endpoints $client member list" "ETCDCTL_API=2 --help"
  publish etcdctl-keys etcdctl

  # etcd's own client, if the machine has it, exercises more of HTTP/2. A request that times out only trains less.
  local etcdctl lease path
  etcdctl=$(command -v etcdctl || echo "$home/bin/etcdctl")
  lease=$("$etcdctl" lease grant 60 | cut -d' ' -f2) || true
  "$etcdctl" put a 1 --lease="$lease" || true
  printf 'value("a") = "1"\n\nput a 2\n\nget a\n\n' | "$etcdctl" txn || true
  timeout 2 "$etcdctl" watch a --rev=1 || true
  for path in /health /metrics /version; do get "$client" $path || true; done

  client StoreRequests "${urls[@]}"
  conclude etcd "$pid"
  kill "$pid" "${others[@]}"
  wait
  publish etcd
}

train_cluster() {
  local secure hollow peer token
  # These caches have no profiles for the compiler. They would be those of a start, and C2 would compile its code.
  export KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} -XX:-AOTRecordTraining"
  echo 'bind-address: 127.0.0.1' >"$work/run/config.yaml"
  printf '%s,admin,1,"system:masters"\n' "$(</proc/sys/kernel/random/uuid)" >"$work/run/users"
  secure=$(free_port 28000)
  client=http://127.0.0.1:$(free_port 24000)
  peer=https://127.0.0.1:$(free_port 26000)
  token=train0.$(tr -d - </proc/sys/kernel/random/uuid | cut -c -16)
  mkdir "$work/run/pki"
  echo "$token" >"$work/run/pki/initial-node-token"
  KEELSON_AOT_TRAINING=$work/run/keelson.aot \
    "$home/bin/keelson" server --config "$work/run/config.yaml" --secure-port "$secure" \
    --token-auth-file "$work/run/users" --cert-dir "$work/run/pki" --write-kubeconfig "$work/run/kubeconfig" \
    --name training --data-dir "$work/run/keelson" --listen-client-urls "$client" --advertise-client-urls "$client" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "training=$peer" >server.log 2>&1 &
  pid=$!
  await_ready $pid server.log 'Serving securely'

  # A node's agent does what hollow nodes do, and more, which that program loads when it is trained. An agent has to be small,
  # so it takes from its cache what it needs when it needs it, and not all at its start.
  KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-} -XX:-AOTClassLinking" KEELSON_AOT_TRAINING=$work/run/agent.aot \
    KEELSON_JOIN=$token@https://127.0.0.1:$secure \
    "$home/bin/keelson" hollow --nodes=1 --kubeconfig "$work/run/kubeconfig" >"$work/run/hollow.log" 2>&1 &
  hollow=$!
  client ApiRequests "https://127.0.0.1:$secure" "$work/run/pki/ca.crt" "$work/run/users"
  # The cluster's health does not matter.
  KEELSON_AOT_TRAINING=$work/run/command.aot \
    "$home/bin/keelson" status --kubeconfig "$work/run/kubeconfig" --timeout=5m >"$work/run/status.log" 2>&1 || true
  publish command
  stop $hollow
  publish agent
  stop $pid
  publish keelson
}

# Each part has a process group of its own, so that one signal ends all that it has started.
parts=()
begin() {
  set -m
  (
    set +m
    "$1"
  ) </dev/null &
  set +m
  parts+=($!)
}

finish() {
  local part
  for part in "${parts[@]}"; do kill -KILL -- "-$part" 2>/dev/null || true; done
  wait 2>/dev/null
  rm -rf "$work"
}

stop_training() {
  [[ -f $work/lock ]] || return 0
  exec 9<"$work/lock"
  if ! flock -n 9; then
    kill "$(<"$work/lock")" 2>/dev/null || true
    flock -w 30 9 || true
  fi
  rm -rf "$work"
}

has_kubernetes() { [[ -e $home/bin/keelson ]]; }

caches_are_current() {
  local cache caches=(etcd)
  ! has_kubernetes || caches+=(keelson agent command)
  for cache in "${caches[@]}"; do
    cache_matches "$cache" '*.jar' || return 1
  done
}

# The first run of this script decides whether to train, and runs it again with limits and, if it can, without a network.
isolate() {
  local wrap=() available
  [[ -z $mode ]] || ! caches_are_current || exit 0
  # Even if enough is free now, a server or pods that start during the training would run out of memory.
  find_memory
  ((machine_mib >= small_machine_mib)) ||
    die "not training on a machine with $machine_mib MB of memory; Keelson works without the caches, but starts more slowly"
  if [[ $mode == --background ]]; then
    available=$(awk '/^MemAvailable:/ { print int($2 / 1024) }' /proc/meminfo)
    ((available >= memory_needed_mb)) ||
      die "not training, because $available MB of memory are available and $memory_needed_mb MB are needed"
    echo 1000 2>/dev/null >/proc/self/oom_score_adj || true
    wrap=(nice -n 19)
    ! chrt --idle 0 true 2>/dev/null || wrap+=(chrt --idle 0)
    ! ionice -c 3 true 2>/dev/null || wrap+=(ionice -c 3)
  fi
  # Without a network, only a name in /etc/hosts resolves.
  # shellcheck disable=SC2016 # for the inner shell
  local private=(unshare --net --uts sh -c 'ip link set lo up && hostname localhost && exec "$@"' sh)
  ! "${private[@]}" true 2>/dev/null || wrap+=("${private[@]}")
  # Variables such as ETCD_DATA_DIR and KEELSON_JOIN would lead the training to a real cluster.
  exec env -i PATH="$PATH" KEELSON_JAVA_HOME="$java_home" KEELSON_JAVA_OPTS="${KEELSON_JAVA_OPTS:-}" isolated=yes \
    timeout --foreground $limit_seconds "${wrap[@]}" bash "$script" ${mode:+"$mode"}
}

case $mode in
  '' | --if-needed) ready_seconds=180 ;;
  --background)
    ready_seconds=1200
    unset KEELSON_JAVA_HOME KEELSON_JAVA_OPTS # the services will not have the installer's
    ;;
  --stop)
    stop_training
    exit
    ;;
  *) die "unknown argument $mode; usage: train.sh [--if-needed | --background | --stop]" ;;
esac

# shellcheck source=dist/src/main/lib/java.sh
source "$home/lib/java.sh"
find_java train.sh
[[ -w $home/lib ]] || die "$home/lib is not writable; run this as its owner"
[[ -n ${isolated:-} ]] || isolate

umask 077
mkdir -p "$work"
exec 9>>"$work/lock"
flock -n 9 || die "another training is running; $script --stop stops it"
echo $$ >"$work/lock"
trap finish EXIT
rm -rf "$work/run"
mkdir "$work/run"
cd "$work/run"

if has_kubernetes; then
  begin train_cluster
  [[ $mode != --background ]] || wait $!
fi
begin train_member
for part in "${parts[@]}"; do wait "$part"; done
