# shellcheck shell=bash
# ./dev test. Sourced by ./dev, in the root of the checkout.
# An acceptance test that ran out of time gets a second try, alone and after all others; its report replaces the first.
# Every other failure is final.

# shellcheck source=scripts/reports.sh
source scripts/reports.sh
# shellcheck source=scripts/lint.sh
source scripts/lint.sh

readonly reruns_max=10 # more timeouts than this are not flakiness

run_tests() {
  local options=() names=() started status=0
  while (($#)); do
    case $1 in
      --fast) options+=(-DskipITs) ;;
      --soak) options+=(-Dtests.excluded=machines) ;;
      --machines)
        need_packages qemu-system-x86_64:qemu-system-x86 mmdebstrap:mmdebstrap ssh:openssh-client dnsmasq:dnsmasq-base \
          /usr/share/keyrings/debian-archive-keyring.gpg:debian-archive-keyring
        options+=(-Dtests.excluded=soak -Dtests.processes.integration=2)
        ((${#names[@]})) || names=(-Dtest=none '-Dit.test=Guest*IT')
        ;;
      -D*) options+=("$1") ;;
      -*) die "unknown option $1 for test; see ./dev help" ;;
      # A name given to Surefire would make it run integration tests too, before the product is assembled.
      *) names=("-Dtest=$1,!*IT" "-Dit.test=$1") ;;
    esac
    shift
  done
  need_packages etcd:etcd-server etcdctl:etcd-client curl:curl ip:iproute2 ps:procps cc:gcc /usr/include/stdio.h:libc6-dev \
    nft:nftables mkfs.ext4:e2fsprogs iptables:iptables conntrack:conntrack dig:bind9-dnsutils \
    npm:npm openssl:openssl faketime:faketime /usr/lib/postgresql:postgresql patroni:patroni \
    busybox:busybox-static zstd:zstd wg:wireguard-tools wireguard-go:wireguard-go chromium:chromium
  need_kubectl
  skip_kubectl_dispatcher
  need_seaweedfs
  [[ ${options[*]} == *-DskipITs* ]] || need_kubernetes
  need_glewlwyd
  # Tests that run side by side would otherwise install these at the same time.
  ((EUID != 0)) || need_packages "${node_packages[@]:?}" "${lab_packages[@]:?}" crun:crun /lib/systemd/systemd:systemd \
    buildah:buildah /usr/lib/nginx/modules/ngx_stream_module.so:libnginx-mod-stream
  ((${#names[@]})) || need_linters
  # These two steps use one core each.
  ((EUID != 0)) || [[ ${options[*]} == *-DskipITs* ]] || need_addon_images || say "the tests of these add-ons will fail" &
  ((${#names[@]})) || lint || status=$?
  wait
  ((status == 0)) || die "a linter found problems: see above"
  need_maven
  started=$(mktemp)
  maven_tests -T3 --builder smart "${options[@]}" "${names[@]}" || status=$?
  ((status != 0)) || try_again "$started" "${options[@]}" || status=$?
  slowest "$started"
  summary "$started" $status || status=1
  rm -f "$started"
  return $status
}

# The kubectl of Google's SDK only asks the server for its version and then runs a kubectl.1.N beside it. That doubles
# the cost of each of the tests' thousands of calls, so they get the kubectl that it would choose.
skip_kubectl_dispatcher() {
  local chosen
  chosen=$(readlink -f "$(command -v kubectl)").1.32 && [[ -x $chosen ]] || return 0
  mkdir -p target/bin
  ln -sf "$chosen" target/bin/kubectl
  PATH=$PWD/target/bin:$PATH
}

# The S3 server for BackupIT. Debian has none, so that test is skipped without micromamba.
need_seaweedfs() {
  local version=4.18
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/seaweedfs-$version
  export KEELSON_TEST_WEED=$prefix/bin/weed
  [[ ! -x $KEELSON_TEST_WEED ]] && command -v micromamba >/dev/null || return 0
  say "installing SeaweedFS $version in $prefix"
  micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge "seaweedfs=$version" ||
    say "continuing without SeaweedFS"
}

# Kubernetes' own servers, kubelet, kube-proxy and kubectl. Debian has no servers, so their tests are skipped without micromamba.
need_kubernetes() {
  local version=1.34.3
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/kubernetes-$version
  export KEELSON_TEST_KUBE_APISERVER=${KEELSON_TEST_KUBE_APISERVER:-$prefix/bin/kube-apiserver}
  [[ $KEELSON_TEST_KUBE_APISERVER == "$prefix"/* && ! -x $prefix/bin/kubectl ]] && command -v micromamba >/dev/null || return 0
  say "installing Kubernetes $version in $prefix"
  micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge kubernetes-{server,node,client}="$version" ||
    say "continuing without Kubernetes"
}

# SingleSignOnIT's OIDC provider. It is only unpacked, because installing it enables a service with a known password.
need_glewlwyd() {
  local root=target/glewlwyd work libraries
  "$root/usr/bin/glewlwyd" --version &>/dev/null && return
  work=$(mktemp -d)
  (cd "$work" && { apt-get download -qq glewlwyd || { apt-get update -qq && apt-get download -qq glewlwyd; }; }) \
    &>/dev/null || die "apt-get could not download glewlwyd"
  mapfile -t libraries < <(dpkg-deb -f "$work"/*.deb Depends | grep -oE '\blib[a-z0-9.+-]+' | sed 's,.*,/usr/share/doc/&:&,')
  need_packages sqlite3:sqlite3 "${libraries[@]}"
  mkdir -p "$root"
  dpkg-deb -x "$work"/*.deb "$root"
  rm -r "$work"
}

# A failed test does not end the run, so that dependent modules are tested too. A compile error or a crashed test JVM
# does end it.
maven_tests() {
  compiling_maven verify -fae -Dmaven.test.failure.ignore=true -DfailIfNoTests=false \
    -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "$@"
}

# try_again STARTED OPTION...: reruns the acceptance tests that timed out since STARTED, in new JVMs.
try_again() {
  local started=$1 late class status=0
  shift
  mapfile -t late < <(timed_out_classes "$started")
  ((${#late[@]})) || return 0
  if ((${#late[@]} > reruns_max)); then
    say "${#late[@]} test classes timed out; not retrying, because that is more than $reruns_max"
    return 0
  fi
  say "timed out, retrying one at a time: ${late[*]}"
  maven_tests "$@" -Dtests.processes.{first,integration}=1 -Dtest=none "-Dit.test=$(IFS=, && echo "${late[*]}")" || status=$?
  for class in "${late[@]}"; do
    grep -qxF "$class" <(failed_classes "$started") || echo "flaky, passed on retry: $class"
  done
  return $status
}
