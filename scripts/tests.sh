# shellcheck shell=bash
# ./dev test. Sourced by ./dev, in the root of the checkout.
# An acceptance test that ran out of time gets a second try, alone and after all others; its report replaces the first.
# Every other failure is final.

# shellcheck source=scripts/reports.sh
source scripts/reports.sh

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
    npm:npm openssl:openssl faketime:faketime shellcheck:shellcheck /usr/lib/postgresql:postgresql patroni:patroni \
    busybox:busybox-static zstd:zstd wg:wireguard-tools wireguard-go:wireguard-go
  # Tests that run side by side would otherwise install these at the same time.
  ((EUID != 0)) || need_packages "${node_packages[@]:?}" crun:crun /lib/systemd/systemd:systemd
  ((${#names[@]})) || lint_scripts || die "shellcheck found problems: see above"
  need_maven
  started=$(mktemp)
  maven_tests -T3 --builder smart "${options[@]}" "${names[@]}" || status=$?
  ((status != 0)) || try_again "$started" "${options[@]}" || status=$?
  slowest "$started"
  summary "$started" $status || status=1
  rm -f "$started"
  return $status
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
  maven_tests "$@" -Dtests.processes.integration=1 -Dtest=none "-Dit.test=$(IFS=, && echo "${late[*]}")" || status=$?
  for class in "${late[@]}"; do
    grep -qxF "$class" <(failed_classes "$started") || echo "flaky, passed on retry: $class"
  done
  return $status
}

# All shell scripts, except those that are older than this check and do not pass it.
lint_scripts() {
  find dev .ci bench/run ./scripts ./*/scripts ./*/src ./*/*/src -type f \( -name '*.sh' -o -name dev -o -name run \) |
    grep -vxF -f scripts/not-linted.txt | xargs shellcheck -x
}
