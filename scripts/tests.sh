# shellcheck shell=bash
# ./dev test. Sourced by ./dev, in the root of the checkout.
# An acceptance test that ran out of time gets a second try, alone and after the others of its suite; its report replaces
# the first. Every other failure is final.

# shellcheck source=scripts/suites.sh
source scripts/suites.sh
# shellcheck source=scripts/test-programs.sh
source scripts/test-programs.sh
# shellcheck source=scripts/reports.sh
source scripts/reports.sh
# shellcheck source=scripts/lint.sh
source scripts/lint.sh

readonly reruns_max=10 # more timeouts than this are not flakiness

run_tests() {
  # A part is a tag of acceptance tests, or "default": the linters, the unit tests and the core.
  local parts=() options=() names='' fast='' soak='' machines='' affected='' excluded=none
  while (($#)); do
    case $1 in
      --all) parts+=(default "${suites[@]}") ;;
      --suite=*)
        [[ " core ${suites[*]} " == *" ${1#*=} "* ]] || die "there is no suite '${1#*=}'; choose one of: core ${suites[*]}"
        parts+=("${1#*=}")
        ;;
      --affected)
        affected=$(git merge-base HEAD '@{upstream}' 2>/dev/null || echo HEAD)
        [[ ${2:--} == -* ]] || { affected=$2 && shift; }
        ;;
      --fast) fast=yes ;;
      --soak) soak=yes ;;
      --machines) machines=yes && parts+=(machines) ;;
      -D*) options+=("$1") ;;
      -*) die "unknown option $1 for test; see ./dev help" ;;
      *) names+=${names:+,}$1 ;;
    esac
    shift
  done
  [[ -z $fast || -z ${parts[*]}$affected ]] || die "--fast runs no acceptance tests, so it cannot select any; see ./dev help"
  [[ -z $names || ${parts[*]}$affected =~ ^(machines)?$ ]] || die "give either the name of a class or suites, not both"
  [[ -z $affected ]] || add_affected_suites "$affected"
  [[ -z $affected || -n ${parts[*]} ]] || return 0
  [[ -n ${parts[*]}$fast || -z $soak ]] || parts=(default "${suites[@]}")
  [[ -n $soak ]] || excluded+=,soak
  [[ -n $machines ]] || excluded+=,machines
  options+=("-Dtests.excluded=$excluded" ${fast:+-DskipITs})
  [[ -z $names ]] || parts=(named)
  run_parts "${parts[@]:-default}"
}

# Adds to the parts of run_tests.
add_affected_suites() {
  local found
  git rev-parse --quiet --verify "$1^{commit}" >/dev/null || die "--affected needs a commit, and '$1' is none"
  found=$(affected_suites "$1") || die "git could not list the changed files"
  say "suites that cover the changes since $(git rev-parse --short "$1"): $(xargs <<<"${found:-none}")"
  [[ -z $found ]] || mapfile -t -O ${#parts[@]} parts <<<"$found"
}

# run_parts PART...: with the names and options of run_tests. Failed tests do not stop it, but a failed build does.
run_parts() {
  local part began started status=0 times=()
  # Without a UTF-8 locale, Java refuses non-ASCII paths. The product's launchers set one, but tests bypass them.
  unset LC_ALL LC_CTYPE
  export LANG=C.UTF-8
  need_programs core
  need_maven
  stop_training
  started=$(mktemp)
  for part in $(printf '%s\n' "$@" | awk '!seen[$0]++'); do
    began=$SECONDS
    prepare_part "$part"
    run_part "$part" || status=$?
    times+=("$(printf '%s: %d min %d s' "${part/default/linters, unit tests and core}" \
      $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60)))")
    ((status == 0)) || break
  done
  slowest "$started"
  [[ -n $names ]] || printf '%s\n' "${times[@]}"
  summary "$started" $status || status=1
  rm -f "$started"
  return $status
}

prepare_part() {
  local tag
  case $1 in
    default)
      need_linters
      lint || die "a linter found problems: see above"
      ;;
    named) for tag in $(tags_of_classes "$names"); do need_programs "$tag"; done ;;
    *) need_programs "$1" ;;
  esac
}

run_part() {
  local selection started status=0
  case $1 in
    default) selection=(-Dtests.tag=core) ;;
    # A name given to Surefire would make it run acceptance tests too, before the product is assembled.
    named) selection=("-Dtest=$names,!*IT,!*IT\$*" "-Dit.test=$names") ;;
    *) selection=(-Dtest=none "-Dtests.tag=$1") ;;
  esac
  # Without acceptance tests, no AOT caches are trained.
  [[ $1 != named || -n $(tags_of_classes "$names") ]] || selection+=(-DskipITs)
  # A guest needs a whole core. InstallIT often needs both, and allows no failed request. Starved nodes lose their leases.
  [[ ! $1 =~ ^(install|failover|upgrade|sites|arm|machines)$ && ($1 != named || -z $machines) ]] || selection+=(-Dtests.processes.integration=2)
  started=$(mktemp)
  maven_tests -T3 --builder smart "${selection[@]}" "${options[@]}" && try_again "$started" "${options[@]}" || status=$?
  rm -f "$started"
  return $status
}

# A failed test does not end the run, so that dependent modules are tested too. A compile error or a crashed test JVM
# does end it.
maven_tests() {
  checked_maven verify -fae -Dmaven.test.failure.ignore=true -DfailIfNoTests=false \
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
