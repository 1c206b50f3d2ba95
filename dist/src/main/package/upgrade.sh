#!/bin/sh
# One machine's side of "keelson upgrade". Servers and agents call it.
#
#   upgrade.sh describe PID              print what is installed, and what prevents an upgrade
#   upgrade.sh check                     check the fetched package against this machine
#   upgrade.sh start ID VERSION SOURCE   install SOURCE, which is "fetched" or "previous", in the background
#   upgrade.sh resume                    start the installation's unit, in case "start" was killed
#   upgrade.sh forget                    cancel an installation, and delete the kept packages
#
# The installation runs from a copy of this script, in a unit that no package owns, and the return needs no Java. So a
# broken package cannot prevent it. There is no "set -e", because a full disk must not prevent it either.
set -u
umask 022
export LC_ALL=C

root=${DPKG_ROOT:-}
work=$root/var/lib/keelson-upgrade
job=$work/job
unit=keelson-upgrade.service
unit_file=$root/etc/systemd/system/$unit
scripts=$(dirname "$(readlink -f "$0")")
limit=${KEELSON_UPGRADE_TIMEOUT:-300}
readonly stable_seconds=10 restarts_max=3 locked=75

die() {
  echo "$*"
  exit 1
}

# put FILE LINE...: replaces a file, so that a power cut leaves the old or the new content.
# Without -f, the sync of uutils (Ubuntu 26.04) flushes every file system, and waits for NFS servers that are gone.
put() (
  file=$1
  shift
  printf '%s\n' "$@" >"$file.new" && sync -f "$file.new" && mv "$file.new" "$file" && sync -f "$file"
)

get() { cat "$1" 2>/dev/null; }

is_installing() { grep -qsx state=INSTALLING "$work/state"; }

property() { systemctl show --value --property="$1" "keelson-$2.service" 2>/dev/null; }

# The end of a program's output, as one printable line.
summary() { grep -v '^[[:space:]]*\(at .*\)\?$' | tail -n 5 | cut -c 1-240 | tr -cs '[:graph:]' ' ' | sed 's/ $//'; }

# report STATE MESSAGE
report() {
  echo "$2"
  put "$work/state" "order=$(get "$job/order")" "state=$1" "message=$2"
}

describe() {
  version=$(installed_version)
  printf '%s\n' "kind=$kind" "prefix=${prefix:-/}" "version=$version"
  # After an upgrade by hand, the kept version is not the previous one.
  [ "$(get "$work/previous/successor")" != "$version" ] || echo "previous=$(get "$work/previous/version")"
  if [ "$(property MainPID agent)" != "$1" ] && [ "$(property MainPID server)" != "$1" ]; then
    echo "obstacle=it does not run as the unit keelson-server or keelson-agent"
  elif [ ! -w "$prefix/lib" ]; then
    echo "obstacle=$prefix/lib is not writable"
  elif ! is_installing; then
    echo "obstacle=$(obstacle)"
  fi
}

running_programs() {
  for program in server agent; do
    case $(property ActiveState $program) in active | activating) echo $program ;; esac
  done
}

write_unit() {
  put "$unit_file" '[Unit]' 'Description=Keelson upgrade' 'After=network-online.target' \
    "RequiresMountsFor=$work \"$home\"" 'StartLimitIntervalSec=0' \
    '[Service]' "ExecStart=/bin/sh $job/upgrade.sh run" 'EnvironmentFile=-/etc/default/keelson-upgrade' \
    'Restart=on-failure' 'RestartSec=10' 'OOMPolicy=continue' \
    '[Install]' 'WantedBy=multi-user.target'
}

remove_unit() {
  rm -f "${unit_file%/*}/multi-user.target.wants/$unit" "$unit_file"
  systemctl daemon-reload
}

start() {
  exec 9>"$work/lock"
  flock -w 30 9 || die "another installation is running"
  ! grep -qsxF "order=$1" "$work/state" || return 0
  ! is_installing || die "another installation is running"
  rm -rf "$job"
  if ! { mkdir "$job" && cp "$scripts"/upgrade*.sh "$job" && put "$job/order" "$1" && put "$job/version" "$2" &&
    put "$job/source" "$3" && put "$job/home" "$home" && put "$job/kind" "$kind" &&
    put "$job/programs" "$(running_programs)" && write_unit && systemctl --quiet enable $unit &&
    sync -f "$job" "${unit_file%/*}/multi-user.target.wants" && report INSTALLING "starting the installation"; }; then
    remove_unit
    die "failed to set up $unit"
  fi
  systemctl restart --no-block $unit
}

# The administrator has ordered this restart, so policy-rc.d, which governs maintainer scripts, does not apply.
restart_programs() {
  set --
  for program in $programs; do set -- "$@" "keelson-$program.service"; done
  systemctl daemon-reload
  systemctl stop "$@"
  systemctl reset-failed "$@" 2>/dev/null
  restarted=$(date +%s)
  systemctl start --no-block "$@"
  systemctl try-restart --no-block keelson-etcd.service 2>/dev/null
}

# A board without a battery sets its clock after the boot, so deadlines count from the boot.
uptime_seconds() { cut -d . -f 1 /proc/uptime; }

# Prints the process IDs, and fails unless all programs run.
processes() {
  for program in $programs; do
    [ "$(property ActiveState "$program")" = active ] && property MainPID "$program" || return 1
  done
}

# Prints why a program will not start, if that is clear already.
crash() {
  for program in $programs; do
    if [ "$(property NRestarts "$program")" -ge $restarts_max ] || [ "$(property ActiveState "$program")" = failed ]; then
      said=$(journalctl --quiet --output=cat --lines=50 --since="@$restarted" "_SYSTEMD_UNIT=keelson-$program.service" |
        uniq | summary)
      echo "keelson-$program keeps exiting (${said:-see journalctl -u keelson-$program})"
      return 0
    fi
  done
  return 1
}

# Sets problem if it fails.
await_healthy() {
  deadline=$(($(uptime_seconds) + limit))
  pending="its services did not start"
  while [ "$(uptime_seconds)" -le $deadline ]; do
    ! problem=$(crash) || return 1
    # shellcheck disable=SC2086 # one or two words
    if before=$(processes) && pending=$(timeout -k 5 120 "$home/bin/keelson" await-healthy "$restarted" $programs 2>&1); then
      sleep $stable_seconds
      [ "$(processes)" != "$before" ] || return 0
      pending="its services exited after their start"
    fi
    sleep 1
  done
  problem="it was not healthy after $limit s ($(printf '%s\n' "${pending:-the check did not respond}" | summary))"
  return 1
}

# within SECONDS COMMAND...: runs a program of a package, which may hang, and sets problem to the end of its output.
within() {
  seconds=$1
  shift
  KEELSON_BACKUP=off KEELSON_AOT=off KEELSON_RESTART=off timeout -k 10 "$seconds" "$@" \
    >"$root/run/keelson-upgrade.log" 2>&1 </dev/null 9>&-
  code=$?
  cat "$root/run/keelson-upgrade.log"
  said=$(summary <"$root/run/keelson-upgrade.log")
  problem="${1##*/} exited with code $code${said:+ ($said)}"
  [ $code != 124 ] || problem="${1##*/} timed out${said:+ ($said)}"
  return $code
}

# For the steps of an installation, which a short limit for health must not interrupt.
bounded() { within $((limit > 600 ? limit : 600)) "$@"; }

flush() { sync -f "$home" "$work" "${unit_file%/*}"; }

# finish STATE MESSAGE
finish() {
  flush
  rm -rf "$work/fetched" "$root/run/keelson-upgrade.log"
  report "$1" "$2" || exit 1
  clean_up
}

clean_up() {
  [ -e "$job/stranded" ] || rm -rf "$work/saved"
  [ ! -e "$job/train" ] || systemctl start --no-block keelson-aot.service
  remove_unit
  exit 0
}

refuse() {
  rm -f "$job/step" && sync -f "$job"
  rm -rf "$work/saved"
  finish FAILED "$1; nothing was changed"
}

# The package file of the installed version is usually gone, so it is built again from the installed files.
save() {
  report INSTALLING "saving the installed version"
  # A machine that was installed without AOT caches is not trained now either.
  if [ -e "$home/lib/keelson.aot" ] || [ "$(property ActiveState aot)" = active ]; then touch "$job/train"; fi
  systemctl stop keelson-aot.service
  rm -rf "$work/saved"
  said=$({ mkdir "$work/saved" && save_package "$work/saved/package" && sync -f "$work" &&
    put "$work/saved/version" "$(installed_version)" && put "$work/saved/successor" "$version"; } 2>&1) ||
    refuse "failed to save the installed version ($(printf '%s\n' "$said" | summary))"
}

# abandon first|second REASON: dpkg and install.sh keep the installed version if they cannot write the new one. On a
# full disk, a return would fail too, and could damage it.
abandon() {
  saved=$(get "$work/saved/version")
  if [ "$1" = first ] && [ "$saved" != "$version" ] && [ "$(installed_version)" = "$saved" ] && [ -z "$(obstacle)" ]; then
    refuse "$2"
  fi
  go_back "$2"
}

# attempt first|second
attempt() {
  put "$job/step" "$1" || abandon "$1" "$work is not writable"
  report INSTALLING "installing $version"
  install_package "$work/$source/package" "$version"
  case $?:$1 in
    0:*) ;;
    "$locked:first") refuse "$problem" ;;
    *) abandon "$1" "$problem" ;;
  esac
  within "$limit" "$home/bin/keelson" --version || go_back "it does not start: $problem"
  report INSTALLING "waiting until $version is healthy"
  restart_programs
  await_healthy || go_back "$problem"
  flush
  put "$job/step" keep || go_back "$work is not writable"
  keep
}

keep() {
  if [ "$source" = previous ]; then
    rm -rf "$work/previous"
  elif [ -d "$work/saved" ]; then
    rm -rf "$work/previous"
    mv "$work/saved" "$work/previous"
  fi
  finish DONE "installed $version"
}

# go_back REASON
go_back() {
  rm -rf "$work/fetched"
  put "$job/reason" "$1" && put "$job/step" return
  saved=$(get "$work/saved/version")
  failure="version $version failed: $1"
  report INSTALLING "$failure; returning to $saved"
  until restore_package "$work/saved/package" "$saved"; do
    [ $? != $locked ] || continue
    touch "$job/stranded"
    finish FAILED "$failure; the return to $saved failed too: $problem; install $work/saved/package by hand"
  done
  restart_programs
  await_healthy || finish FAILED "$failure; returned to $saved, but $problem"
  finish FAILED "$failure; returned to $saved"
}

# systemd runs this again after a kill or a power cut.
run() {
  exec 9>"$work/lock"
  flock 9
  is_installing || clean_up
  version=$(get "$job/version")
  source=$(get "$job/source")
  programs=$(get "$job/programs")
  step=$(get "$job/step")
  case $limit in 0* | *[!0-9]*)
    [ -n "$step" ] || refuse "KEELSON_UPGRADE_TIMEOUT in /etc/default/keelson-upgrade is not a number of seconds"
    limit=300
    ;;
  esac
  case $step in
    first) attempt second ;;
    second) go_back "its installation was interrupted twice" ;;
    return) go_back "$(get "$job/reason")" ;;
    keep) keep ;;
    *) save && attempt first ;;
  esac
}

forget() {
  if [ -e "$unit_file" ]; then
    systemctl stop $unit
    remove_unit
  fi
  rm -rf "$work" "$home.unpacked"
}

if [ "${1:-}" = run ]; then
  home=$(get "$job/home")
  kind=$(get "$job/kind")
else
  home=${scripts%/lib}
  if [ -e "$home/install.sh" ]; then kind=archive; else kind=deb; fi
fi
prefix=${home%/lib/keelson}
[ "$prefix" != "$home" ] || die "it was not installed from a package"

# Each kind defines installed_version, obstacle, check_package, save_package, install_package and restore_package.
# shellcheck source=/dev/null
. "$scripts/upgrade-$kind.sh"

case ${1:-}:$# in
  describe:2) describe "$2" ;;
  check:1) check_package "$work/fetched/package" ;;
  start:4) start "$2" "$3" "$4" ;;
  resume:1) ! is_installing || systemctl start --no-block $unit ;;
  run:1) run ;;
  forget:1) forget ;;
  *) die "this script is a part of \"keelson upgrade\"; run that command" ;;
esac
