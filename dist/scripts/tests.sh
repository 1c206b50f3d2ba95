# shellcheck shell=bash
# ./dev test. Sourced by ./dev, in the root of the checkout.
# A class that failed runs once more, alone and after all others: what passes then is flaky, what fails again is red. What
# counts is what Surefire and Failsafe leave in target/*-reports, where the second run's report replaces the first.

readonly reruns_max=10 # more classes than this do not fail by accident

run_tests() {
  local options=() names=() soak='' started status=0
  while (($#)); do
    case $1 in
      --fast) options+=(-DskipITs) ;;
      --soak) options+=(-Dtests.excluded=none) soak=yes ;;
      -D*) options+=("$1") ;;
      -*) die "test does not know $1; ./dev help" ;;
      # A name given to Surefire would make it run integration tests too, before the product is assembled.
      *) names=("-Dtest=$1,!*IT" "-Dit.test=$1") ;;
    esac
    shift
  done
  need_packages etcd:etcd-server etcdctl:etcd-client curl:curl ip:iproute2 ps:procps cc:gcc /usr/include/stdio.h:libc6-dev \
    nft:nftables mkfs.ext4:e2fsprogs iptables:iptables conntrack:conntrack dig:bind9-dnsutils \
    npm:npm openssl:openssl faketime:faketime
  [[ -z $soak ]] || need_packages /usr/lib/postgresql:postgresql patroni:patroni
  need_maven
  started=$(mktemp)
  maven_tests -T3 --builder smart "${options[@]}" "${names[@]}" || status=$?
  ((status != 0)) || try_again "$started" "${options[@]}" || status=$?
  slowest "$started"
  left_out "$started"
  summary "$started" $status || status=1
  rm -f "$started"
  return $status
}

# A failed test does not end the run, so that the modules that stand on the failed one are tested too. What cannot be
# compiled does, and so does a test's JVM that crashes.
maven_tests() {
  compiling_maven verify -fae -Dmaven.test.failure.ignore=true -DfailIfNoTests=false \
    -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "$@"
}

# try_again STARTED OPTION...: the classes that failed since then, in new JVMs.
try_again() {
  local started=$1 failed class unit=none integration=none status=0
  shift
  mapfile -t failed < <(failed_classes "$started")
  ((${#failed[@]})) || return 0
  if ((${#failed[@]} > reruns_max)); then
    say "${#failed[@]} test classes failed: too many for an accident, so none is tried again"
    return 0
  fi
  say "trying again, alone: ${failed[*]}"
  for class in "${failed[@]}"; do
    if [[ $class == *IT ]]; then integration+=,$class; else unit+=,$class; fi
  done
  [[ $integration != none ]] || set -- "$@" -DskipITs # and with them the making of start caches
  maven_tests "$@" -Dtests.processes=1 -Dtests.processes.integration=1 \
    "-Dtest=$unit" "-Dit.test=$integration" || status=$?
  for class in "${failed[@]}"; do
    failed_classes "$started" | grep -qxF "$class" || echo "flaky, passed when tried again alone: $class"
  done
  return $status
}

# search_reports STARTED ARGUMENT...: grep, in every report since then.
search_reports() {
  find . -path '*/target/*-reports/TEST-*.xml' -newer "$1" -exec grep -h "${@:2}" {} +
}

# The first tag of every report since STARTED, which has its class and its counts.
reports() {
  search_reports "$1" -m 1 '<testsuite '
}

failed_classes() {
  reports "$1" | grep -E ' (errors|failures)="[1-9]' | sed 's/.* name="\([^"$]*\).*/\1/' | sort -u
}

# The ten classes that took longest. head would close the pipe on sort, which ends this script.
slowest() {
  echo 'slowest classes, in seconds:'
  reports "$1" | sed -E 's/.* name="([^"]*)".*/\0 \1/; s/.* time="([0-9.]+)".* ([^ ]+)$/  \1 \2/' | sort -rn |
    sed -n 1,10p
}

# What tests could not try on this machine, such as power cuts without root. They pass all the same.
left_out() {
  search_reports "$1" -oE 'not run here: [^]]*' | sort -u || true
}

# Prints the counts; fails when any test did, or none ran.
summary() {
  reports "$1" | awk -v status="$2" '
    function count(name) { return match($0, " " name "=\"[0-9]+") ? substr($0, RSTART + length(name) + 3, RLENGTH) + 0 : 0 }
    { run += count("tests"); failed += count("errors") + count("failures"); skipped += count("skipped") }
    END {
      if (status != 0) print "the build failed before or beside the tests: see the first ERROR above"
      else if (run == 0) print "no test ran: is the name right? Classes that take long need --soak"
      printf "%d passed, %d failed, %d skipped\n", run - failed - skipped, failed, skipped
      exit failed > 0 || run == 0 }'
}
