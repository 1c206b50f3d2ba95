# shellcheck shell=sh
# Part of the .deb's postrm, which runs when the package's files are gone, and sourced by install.sh --uninstall.

# Disables the units. A cluster's data and settings are not the package's to delete, so it only names them.
purge() {
  for unit in keelson-server keelson-agent keelson-etcd; do
    rm -f /etc/systemd/system/*.wants/$unit.service
  done
  rmdir /var/lib/keelson-etcd 2>/dev/null || true
  if [ ! -e /var/lib/keelson-etcd ] && getent passwd keelson-etcd >/dev/null; then
    userdel keelson-etcd || true
  fi
  for kept in /etc/keelson /var/lib/keelson /var/lib/keelson-agent /var/lib/keelson-backups /var/lib/keelson-etcd; do
    [ ! -e $kept ] || echo "keelson: kept $kept, which holds data or settings of a cluster; delete it if you no longer need it" >&2
  done
}
