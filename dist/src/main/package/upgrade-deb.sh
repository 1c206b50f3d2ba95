# shellcheck shell=sh disable=SC2034,SC2154 # shares its variables with upgrade.sh
# The part of upgrade.sh for a machine with the .deb. dpkg installs every version, so its database stays true.

# field NAME PACKAGE
field() { dpkg-query --show --showformat="\${$1}\n" "$2" 2>/dev/null | head -n 1; }

installed_version() { field Version keelson; }

obstacle() {
  case $(field Status keelson) in
    'install ok installed') ;;
    hold*) echo "the package is on hold; run: apt-mark unhold keelson" ;;
    '') echo "it was not installed from a package" ;;
    *) echo "the package is not completely installed; run: dpkg --configure -a" ;;
  esac
}

clauses() { tr , '\n' | sed 's/^ *//; /^$/d'; }

# is_satisfied CLAUSE, such as "a (>= 1) | b"
is_satisfied() {
  echo "$1" | tr '|()' '\n  ' | sed 's/[<=>]\+/ & /' | {
    while read -r name relation wanted; do
      name=${name%:*}
      if [ "$(field db:Status-Status "$name")" = installed ]; then
        { [ -z "$relation" ] || dpkg --compare-versions "$(field Version "$name")" "$relation" "$wanted"; } && exit 0
      elif [ -z "$relation" ]; then
        # shellcheck disable=SC2016 # fields of dpkg
        dpkg-query --show --showformat='${db:Status-Status} ${Provides}\n' | sed -n 's/^installed //p' | clauses |
          cut -d ' ' -f 1 | grep -qxF "$name" && exit 0
      fi
    done
    exit 1
  }
}

# Only new dependencies count: an administrator may have provided the present ones without dpkg.
check_package() {
  [ "$(dpkg-deb --field "$1" Package)" = keelson ] || die "dpkg cannot read the package as one of Keelson"
  built_for=$(dpkg-deb --field "$1" Architecture)
  [ "$built_for" = "$(field Architecture keelson)" ] ||
    die "the package is for $built_for, but this machine needs $(field Architecture keelson)"
  missing=$({ dpkg-deb --field "$1" Pre-Depends && dpkg-deb --field "$1" Depends; } | clauses | while read -r clause; do
    field Depends keelson | clauses | grep -qxF "$clause" || is_satisfied "$clause" || printf '%s, ' "$clause"
  done)
  [ -z "$missing" ] || die "the package depends on ${missing}which must be installed first"
}

# Conffiles are saved as they were shipped. Otherwise dpkg would take an administrator's edits for the package's
# content, and overwrite them in the next upgrade. Files that dpkg's path-exclude has dropped stay out.
save_package() (
  tree=${1:?}.tree
  mkdir -p "$tree/DEBIAN" && chmod -R g-s "$tree" && cd "$root/" && dpkg-query --listfiles keelson >"$1.list" || exit 1
  sed -n '\,^/etc/,d; s,^/,,p' "$1.list" | while IFS= read -r path; do
    [ -d "$path" ] || { [ ! -e "$path" ] && [ ! -L "$path" ]; } || printf '%s\0' "$path"
  done | xargs -0 cp -a --parents -t "$tree" || exit 1
  cp -a "$home/share/etc" "$tree" && find "$tree/etc" -type f -printf '/etc/%P\n' >"$tree/DEBIAN/conffiles" || exit 1
  dpkg-query --status keelson | awk '/^[^ ]/ { skip = /^(Status|Config-Version|Conffiles):/ } !skip' \
    >"$tree/DEBIAN/control" || exit 1
  for name in $(dpkg-query --control-list keelson); do
    cp -p "$(dpkg-query --control-path keelson "$name")" "$tree/DEBIAN/$name" || exit 1
  done
  TMPDIR=$work dpkg-deb --root-owner-group -Znone --build "$tree" "$1" && rm -rf "$tree" "$1.list"
)

install_package() {
  lock_deadline=$(($(uptime_seconds) + limit))
  until bounded dpkg --force-confdef --force-confold --force-depends --force-downgrade --install "$1"; do
    case $code:$problem in 2:*'locked by'*) ;; *) return 1 ;; esac
    problem="another program has held dpkg's lock for $limit s"
    [ "$(uptime_seconds)" -lt $lock_deadline ] || return "$locked"
    sleep 2
  done
}

# dpkg runs the scripts of the version that it replaces, and has no option to ignore their failure.
restore_package() {
  install_package "$1"
  case $? in 0) return 0 ;; "$locked") return "$locked" ;; esac
  for name in prerm postrm; do
    script=$(dpkg-query --control-path keelson $name)
    [ -z "$script" ] || rm -f "$script"
  done
  install_package "$1"
}
