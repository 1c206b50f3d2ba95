# shellcheck shell=bash
# ./dev conformance. Sourced by ./dev, in the root of the checkout. conformance/README.md describes the parts.

# shellcheck source=conformance/harness/cache.sh
source conformance/harness/cache.sh
# shellcheck source=conformance/harness/images.sh
source conformance/harness/images.sh
# shellcheck source=conformance/harness/verdict.sh
source conformance/harness/verdict.sh
# shellcheck source=conformance/harness/page.sh
source conformance/harness/page.sh

readonly could_not_run=3

conformance_suites() { basename -s .sh conformance/suites/*.sh; }

# setting_of SUITE VARIABLE
setting_of() (
  # shellcheck source=/dev/null
  source "conformance/suites/$1.sh"
  echo "${!2}"
)

conformance_help() {
  local name
  cat <<END
Usage: ./dev conformance [OPTION ...] [NAME ...]

Runs other projects' test suites and programs against the built product (default: all), and writes the counts to
docs/reference/conformance.md and the README. Logs go to target/conformance. The suites come from Debian and
conda-forge, and are built once in $cache.
Delete that directory to get newer versions. As root, it also installs the Debian packages that a suite needs on this
machine, such as PostgreSQL; for other users it names them.

  --reference   Run against the real etcd and kube-apiserver instead, with hollow nodes. Implies --no-page.
  --only=REGEX  Run only the tests with matching names, as the suite itself matches them. Implies --no-page.
  --no-page     Leave the manual and the README unchanged.
  --prepare     Only download and build.

Exit status: 0 if every applicable test passed, $could_not_run if none failed but a suite could not run, otherwise 1.

END
  for name in $(conformance_suites); do printf '  %-20s%s\n' "$name" "$(setting_of "$name" title)"; done
}

conformance() {
  local names=() reference='' only='' page=yes only_prepare='' word summaries status=0
  for word; do
    case $word in
      --reference) reference=yes page='' ;;
      --only=?*) only=${word#*=} page='' ;;
      --no-page) page='' ;;
      --prepare) only_prepare=yes ;;
      -h | --help) conformance_help && return ;;
      -*) die "unknown option '$word'; see ./dev conformance --help" ;;
      *)
        grep -qxF -- "$word" <(conformance_suites) ||
          die "there is no suite '$word'; choose from: $(conformance_suites | xargs)"
        names+=("$word")
        ;;
    esac
  done
  ((${#names[@]})) || mapfile -t names < <(conformance_suites)
  debian_mirror &>/dev/null || die "the suites come from Debian's archive, but apt has no source for it on this machine"
  need_packages "${debian_keyring:?}" curl:curl jq:jq ip:iproute2 openssl:openssl
  [[ -n $only_prepare ]] || { need_product && need_jdk; }
  summaries=$(mktemp)
  for word in "${names[@]}"; do
    # In a condition, Bash would ignore -e also inside the function.
    set +e
    conformance_suite "$word" 3>>"$summaries"
    case $? in
      0) ;;
      "$could_not_run") ((status)) || status=$could_not_run ;;
      130) rm -f "$summaries" && exit 130 ;;
      *) status=1 ;;
    esac
    set -e
  done
  ((${#names[@]} == 1)) || echo
  cat "$summaries"
  rm -f "$summaries"
  return $status
}

# conformance_suite NAME: with the options of conformance. Writes one line to descriptor 3.
conformance_suite() (
  set -e
  name=$1 work=$PWD/target/conformance/$1${reference:+-reference} summary='failed before its tests: see above' status=0
  trap 'echo "$name: $summary" >&3' EXIT
  # shellcheck source=/dev/null
  source "conformance/suites/$name.sh"
  say "$name: ${title:?}"
  if reason=$(obstacle); then
    summary="skipped: $reason"
    exit $could_not_run
  fi
  prepare
  [[ -z $reference ]] || prepare_reference
  [[ -z $only_prepare ]] || { summary=prepared && exit; }
  [[ ! -e $work/run ]] || KEELSON_RUN=$work/run ./dev down --wipe >&2 # of a run that was killed
  rm -rf "${work:?}"
  mkdir -p "$work"
  touch "$work/results"
  say "  running; the logs are in ${work#"$PWD"/}"
  began=$SECONDS
  run_isolated "$name" "$work" || status=$?
  ((status != 130)) || exit 130
  judge "$name" "$work/results" >"$work/verdicts"
  summary="$(counts_in "$work/verdicts"), in $(((SECONDS - began) / 60)) min $(((SECONDS - began) % 60)) s"
  ((status == 0)) || { summary+='; the run broke off: see above' && exit 1; }
  [[ -z $only ]] || tests_min=1
  (($(wc -l <"$work/verdicts") >= ${tests_min:?})) || { summary+="; expected at least $tests_min tests" && exit 1; }
  [[ -z $page ]] || write_page "$name" "$(versions)" "$work/verdicts"
  ! grep '^failed' "$work/verdicts" | cut -f 2 | sed 's/^/  failed: /' >&2
)

# need_installed COMMAND:PACKAGE...: for a suite's prepare. Skips the suite if the packages cannot be installed.
need_installed() {
  (need_packages "$@") || { summary='skipped: Debian packages are missing; see above' && exit $could_not_run; }
}

# Prints why the suite cannot run on this machine, or fails.
obstacle() {
  if { suite_needs conda || has_real_kubernetes; } && ! command -v micromamba >/dev/null; then
    echo "it needs programs from conda-forge; install micromamba"
  elif [[ -n $only_prepare ]]; then
    return 1
  elif has_real_nodes; then
    ! reason=$(nodes_possible) || return 1
    echo "real nodes cannot run: $reason"
  else
    ! in_namespaces true || return 1
    echo "this user may not create user namespaces; run it as root"
  fi
}

suite_needs() { [[ " ${needs:?} " == *" $1 "* ]]; }

has_real_nodes() { [[ -z $reference ]] && suite_needs nodes; }

has_real_kubernetes() { [[ -n $reference ]] && { suite_needs api || suite_needs nodes; }; }

prepare_reference() {
  cached etcd debian_packages unstable '^etcd-server$' etcd-server
  ! has_real_kubernetes || need_kubernetes
}

# run_isolated NAME DIRECTORY
run_isolated() {
  local words=(env "reference=$reference" "only=$only" conformance/harness/run.sh "$@")
  if has_real_nodes; then "${words[@]}"; else in_namespaces "${words[@]}"; fi
}

# With only a loopback interface, so ports are free and nothing else is reached. All processes end with the first.
# Inside, the user is not root, which PostgreSQL would refuse.
in_namespaces() {
  setpriv --pdeathsig KILL \
    unshare --map-user=65534 --map-group=65534 --keep-caps --net --pid --mount-proc --kill-child "$@"
}
