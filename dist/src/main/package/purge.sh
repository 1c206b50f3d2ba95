# shellcheck shell=sh
# Part of the .deb's postrm, which runs when the package's files are gone, and sourced by install.sh --uninstall.
# These functions disable units. A cluster's data and settings are not the package's to delete, so they only name them.

name_kept() {
  for kept; do
    [ ! -e "$kept" ] ||
      echo "keelson: kept $kept, which holds data or settings of a cluster; delete it if you no longer need it" >&2
  done
}

purge_kubernetes() {
  rm -f /etc/systemd/system/*.wants/keelson-server.service /etc/systemd/system/*.wants/keelson-agent.service
  name_kept /etc/keelson /var/lib/keelson /var/lib/keelson-agent /var/lib/keelson-backups
}

purge_store() {
  rm -f /etc/systemd/system/*.wants/keelson-etcd.service
  rmdir /var/lib/keelson-etcd 2>/dev/null || true
  if [ ! -e /var/lib/keelson-etcd ] && getent passwd keelson-etcd >/dev/null; then
    userdel keelson-etcd || true
  fi
  name_kept /etc/keelson-etcd /var/lib/keelson-etcd
}
