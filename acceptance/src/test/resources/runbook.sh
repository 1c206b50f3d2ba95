# What happens between the steps in docs/store, and what must be true after each. RunbookIT gives each step as
# a file, and where everything is: $OURS, and the ports ${client[N]} and ${peer[N]} of machine N.
set -eE
home=$PWD
trap 'echo "\"$title\" fails at: $BASH_COMMAND"' ERR
client=(0 $CLIENT_PORTS) peer=(0 $PEER_PORTS)
declare -A pid
mkdir -p etc/default var/lib/etcd

# Debian's unit has an account of its own, which only root can play.
account=()
if ((EUID == 0)) && getent passwd etcd > /dev/null; then
  account=(--reuid=etcd --regid=etcd --clear-groups)
  chmod go+x . var var/lib
  chown etcd: var/lib/etcd
else
  chown() { :; }
fi

step() {
  title=$1
  echo "== $title, after $SECONDS s"
  . "$home/steps/$title"
  rm "$home/steps/$title"
}

# Does what systemd does with these units: a start ends when the member is ready, a stop when its process has ended.
systemctl() {
  local verb=$1 unit
  shift
  if [[ $verb != start ]]; then
    for unit; do kill ${pid[$unit]}; done
    for unit; do wait ${pid[$unit]} || true; done
  fi
  [[ $verb != stop ]] || return 0
  for unit; do
    rm -f $home/$unit.log
    run $unit &
    pid[$unit]=$!
  done
  for unit; do
    until grep -qs 'ready to serve client requests' $home/$unit.log; do
      kill -0 ${pid[$unit]} || { tail -n 20 $home/$unit.log; return 1; }
      sleep 0.1
    done
  done
}

# Ends with this shell, however that ends.
run() {
  local program=("${account[@]}" etcd) settings=$home/etc/default/etcd
  if [[ $1 == etcd@* ]]; then
    program=("$OURS/etcd") settings=$home/etc/keelson/${1#etcd@}
  fi
  set -a
  . $settings
  exec setpriv --pdeathsig KILL "${program[@]}" > $home/$1.log 2>&1
}

etcdctl() { $OURS/etcdctl "$@"; }
etcdutl() { $OURS/etcdutl "$@"; }

lose() {
  local n
  for n; do
    kill -9 ${pid[etcd@m$n]}
    wait ${pid[etcd@m$n]} || true
  done
}

colour() { [[ $(etcdctl get colour --print-value-only) == "$1" ]]; }
revision() { etcdctl get colour --write-out=fields | sed -n 's/"Revision" : //p'; }
members() { [[ $(etcdctl member list | grep -c ' started, ') == "$1" ]]; }
certificate() { openssl s_client -connect 127.0.0.1:${client[1]} < /dev/null 2> /dev/null | openssl x509 -noout -serial; }

step 'Start the first member'
etcdctl put colour blue
step 'Grow from one to five'
colour blue
members 5
step 'Back up'
etcdctl put colour green

lose 5
step 'Replace a member'
members 5
step 'Move a member'
ETCDCTL_ENDPOINTS=127.0.0.1:${client[6]} colour green

lose 2 3 4 5
step 'Recover from a lost majority'
colour green
members 3
mkdir var/lib/keelson/m1/pki
echo key > var/lib/keelson/m1/pki/ca.key
seen=$(revision)
step 'Restore a cluster'
colour blue
[[ $(< var/lib/keelson/m1/pki/ca.key) == key ]]
(($(revision) > seen))
[[ $(etcdctl get colour --rev=$seen 2>&1) == *compacted* ]]
members 3

step 'Serve clients with TLS'
colour blue
first=$(certificate)
step 'Renew certificates'
colour blue
[[ $(certificate) != "$first" ]]

lose 1 2 3
cd $home
unset ETCDCTL_CACERT
export ETCDCTL_ENDPOINTS=127.0.0.1:${client[1]}
cat > etc/default/etcd <<END
ETCD_DATA_DIR=$home/var/lib/etcd/default
ETCD_LISTEN_CLIENT_URLS=http://127.0.0.1:${client[7]}
ETCD_ADVERTISE_CLIENT_URLS=http://127.0.0.1:${client[7]}
ETCD_LISTEN_PEER_URLS=http://127.0.0.1:${peer[7]}
END
systemctl start etcd
ETCDCTL_ENDPOINTS=127.0.0.1:${client[7]} etcdctl put colour red
step 'Migrate from etcd 3.4 or 3.5, and back'
ETCDCTL_ENDPOINTS=127.0.0.1:${client[7]} colour red
echo "== done after $SECONDS s"
