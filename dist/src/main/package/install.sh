#!/bin/sh
# Installs, upgrades or uninstalls Keelson from its tar archive. Safe to run again after it was interrupted.
set -eu

usage() {
  cat <<'END'
Usage: install.sh [--prefix=DIR] [--uninstall]
Installs Keelson in DIR/lib/keelson with commands in DIR/bin, or upgrades it there. Enables no service.

  --prefix=DIR  Installation prefix (default: /usr/local).
  --uninstall   Stop the services and remove what was installed. Data and settings are kept;
                run keelson reset first to delete them.

With KEELSON_AOT=off in the environment, the AOT caches are not trained in the background.
END
}

die() {
  echo "install.sh: $*" >&2
  exit 1
}

source=$(readlink -f "$0")
source=${source%/*}
action=install
case $source in
  */lib/keelson) prefix=${source%/lib/keelson}/ ;; # the installed copy of this script
  *) prefix=${PREFIX:-/usr/local} ;;
esac
while [ $# -gt 0 ]; do
  case $1 in
    --prefix=*) prefix=${1#*=} ;;
    --prefix) prefix=${2:-} && { [ $# -lt 2 ] || shift; } ;;
    --uninstall) action=uninstall ;;
    -h | --help) usage && exit ;;
    *) die "unknown argument $1; install.sh --help lists the options" ;;
  esac
  shift
done
[ -n "$prefix" ] || die "--prefix needs a directory, such as --prefix=/usr/local"
prefix=$(readlink -m -- "$prefix")
case $prefix in
  *[:\"\'\\\$%\|\&]*) die "the prefix $prefix contains one of : \" ' \\ \$ % | &, which Java or systemd cannot use; choose another" ;;
  "$source"/*) die "the prefix $prefix is inside the unpacked archive; choose another" ;;
esac
prefix=${prefix%/}
home=$prefix/lib/keelson
needrestart=/etc/needrestart/conf.d/keelson.conf
programs_pattern="$home/((runtime/)?bin(/.*)?|lib/[^/]*[.]sh)"

# systemd searches /usr and /usr/local only. With another prefix, the units go to /usr/local if systemd runs here.
units=$prefix/lib/systemd/system
export KEELSON_UNITS=no
if [ "$(id -u)" = 0 ]; then
  if [ "$prefix" = /usr ] || [ "$prefix" = /usr/local ]; then
    KEELSON_UNITS=yes
  elif [ -d /run/systemd/system ]; then
    KEELSON_UNITS=yes
    units=/usr/local/lib/systemd/system
  fi
fi

# has_kubernetes TREE: the archive keelson-etcd has only the store.
has_kubernetes() { [ -e "$1/bin/keelson" ]; }

# Prints each symbolic link that belongs to the installation: its target below $home, a space, and its path below $prefix.
links() {
  ! has_kubernetes "$home" || echo "bin/keelson bin/keelson"
  for program in etcd etcdctl etcdutl; do echo "bin/$program bin/keelson-$program"; done
  (cd "$home" && find share -type f) | grep -E '^share/(man|bash-completion|zsh)/' | sed 's/.*/& &/'
}

unlink_all() {
  [ -d "$home/share" ] || return 0
  links | while read -r target link; do
    [ "$(readlink "$prefix/$link")" != "$home/$target" ] || rm -f "$prefix/$link"
  done
}

install_units() {
  mkdir -p "$units/multi-user.target.wants"
  quote=
  case $prefix in *' '*) quote=\" ;; esac
  for unit in "$home"/share/systemd/*.service; do
    sed -E "s|^ExecStart=(-?)/usr([^ ]*)|ExecStart=$quote\\1$prefix\\2$quote|; s|^(ConditionPath[A-Za-z]*=)/usr|\\1$prefix|" \
      "$unit" >"$units/${unit##*/}"
  done
  ln -sf ../keelson-aot.service "$units/multi-user.target.wants/"
  if [ $KEELSON_UNITS = yes ] && [ ! -e /etc/default/keelson-etcd ]; then
    mkdir -p /etc/default
    cp "$home/share/systemd/keelson-etcd.default" /etc/default/keelson-etcd
  fi
  if [ $KEELSON_UNITS = yes ] && [ -d "${needrestart%/*}" ] && [ ! -e "$needrestart" ]; then
    cp "$home/share/needrestart.conf" "$needrestart"
  fi
}

# The new tree is complete before it replaces the old one, whose files running programs still have open.
copy_tree() {
  rm -rf "$home.new"
  cp -R "$source" "$home.new" || { rm -rf "$home.new" && die "could not copy to $home.new; free some space and try again"; }
  rm -rf "$home.new/lib/training.tmp"
  chmod -R u+w,go=u,go-w "$home.new"
  if [ -d "$home" ]; then
    "$home/lib/train.sh" --stop || true
    unlink_all
    rm -rf "$home.old"
    mv "$home" "$home.old"
  fi
  mv "$home.new" "$home"
}

has_selinux() { selinuxenabled 2>/dev/null; }

# Copies below lib/ inherit lib_t, and systemd starts an unconfined service only from bin_t.
label_programs() {
  # The rule survives a relabelling of the file system. Minimal systems lack semanage, and an upgrade finds the rule.
  semanage fcontext -a -t bin_t "$programs_pattern" >/dev/null 2>&1 || true
  chcon -R -t bin_t "$home/bin" "$home/runtime/bin" "$home"/lib/*.sh ||
    echo "install.sh: SELinux may keep the services from starting; choose a --prefix whose files can be labelled" >&2
}

print_next_steps() {
  # RHEL's sudo does not search /usr/local/bin, whatever the user's own PATH is.
  case :$PATH: in
    *:"$prefix/bin":*) invocation=keelson ;;
    *) invocation=$prefix/bin/keelson && echo "$prefix/bin is not on the PATH; use the full path, or add it, also to sudo's secure_path." ;;
  esac
  [ "$event" = upgraded ] || echo "Next: sudo $invocation init, or sudo $invocation join. To uninstall: $home/install.sh --uninstall"
}

install() {
  "$source/runtime/bin/java" -version >/dev/null 2>&1 ||
    die "the Java runtime in $source does not run here; use the archive for this machine ($(uname -m), Linux with glibc)"
  { mkdir -p "$prefix/lib" "$prefix/bin" && [ -w "$prefix/lib" ] && [ -w "$prefix/bin" ]; } 2>/dev/null ||
    die "cannot write to $prefix; run this with sudo, or choose another --prefix"
  if has_kubernetes "$home" && ! has_kubernetes "$source"; then
    die "$home has the full package, which includes the store; upgrade it with keelson_VERSION_ARCH.tar.gz," \
      "or first run $home/install.sh --uninstall"
  fi
  event=installed
  [ ! -d "$home" ] && [ ! -d "$home.old" ] || event=upgraded
  if [ $event = upgraded ] && [ "$source" != "$home" ]; then
    # The installed release saves the backup if it can, so that it can also restore it.
    if grep -qs 'upgrading)' "$home/lib/system.sh"; then saver=$home; else saver=$source; fi
    "$saver/lib/system.sh" upgrading
  fi
  [ "$source" = "$home" ] || copy_tree
  ! has_selinux || label_programs
  links | while read -r target link; do
    mkdir -p "$prefix/${link%/*}"
    ln -sfn "$home/$target" "$prefix/$link"
  done
  install_units
  "$home/lib/system.sh" $event
  rm -rf "$home.old"
  [ "${KEELSON_RESTART:-}" != off ] || return 0 # upgrade.sh starts the new version, with a time limit
  if has_kubernetes "$home"; then
    echo "Installed $("$home/bin/keelson" --version) in $home."
    print_next_steps
  else
    echo "Installed keelson-etcd in $home. To uninstall: $home/install.sh --uninstall"
    [ $event = upgraded ] || [ $KEELSON_UNITS = no ] ||
      echo "Next: edit /etc/default/keelson-etcd, and run: sudo systemctl enable --now keelson-etcd"
  fi
}

uninstall() {
  if [ ! -d "$home" ]; then
    rm -rf "$home.new" "$home.old"
    echo "Keelson is not installed in $home."
    return
  fi
  [ -w "$prefix/lib" ] || die "cannot write to $prefix; run this with sudo"
  # The units may be those of another installation by now.
  if has_kubernetes "$home"; then unit=keelson-server.service; else unit=keelson-etcd.service; fi
  grep -qsF "$prefix/bin/keelson" "$units/$unit" || KEELSON_UNITS=no
  "$home/lib/system.sh" removing
  if [ $KEELSON_UNITS = yes ]; then
    # shellcheck source=dist/src/main/package/purge.sh
    . "$home/lib/purge.sh"
    ! has_kubernetes "$home" || purge_kubernetes
    purge_store
    ! cmp -s "$home/share/systemd/keelson-etcd.default" /etc/default/keelson-etcd || rm /etc/default/keelson-etcd
    ! cmp -s "$home/share/needrestart.conf" "$needrestart" || rm "$needrestart"
  fi
  if [ $KEELSON_UNITS = yes ] || [ "$units" = "$prefix/lib/systemd/system" ]; then
    for unit in "$home"/share/systemd/*.service; do
      rm -f "$units/${unit##*/}" "$units/multi-user.target.wants/${unit##*/}"
    done
  fi
  ! has_selinux || semanage fcontext -d "$programs_pattern" >/dev/null 2>&1 || true
  unlink_all
  rm -rf "$home.new" "$home.old"
  mv "$home" "$home.old"
  rm -rf "$home.old"
  [ $KEELSON_UNITS = no ] || [ ! -d /run/systemd/system ] || systemctl daemon-reload
  echo "Uninstalled Keelson from $home."
  [ $KEELSON_UNITS = no ] || [ ! -e /usr/lib/keelson/bin/etcd ] ||
    echo "The .deb is still installed, but its units are now stopped and disabled. To use one: systemctl enable --now UNIT"
}

umask 022
[ ! -e "$home" ] || [ -f "$home/install.sh" ] ||
  die "$home exists but was not installed by this script; remove it with apt, or choose another --prefix"
$action
