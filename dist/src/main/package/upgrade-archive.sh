# shellcheck shell=sh disable=SC2154 # shares its variables with upgrade.sh
# The part of upgrade.sh for a machine that was installed from the tar archive.

installed_version() {
  get "$home/lib/package-version" ||
    find "$home/lib" -maxdepth 1 -name 'keelson-base-*.jar' |
    sed 's/.*keelson-base-//; s/\.jar$//; s/-SNAPSHOT$/~SNAPSHOT/'
}

obstacle() {
  for program in tar gzip; do
    command -v $program >/dev/null || die "$program is not installed"
  done
}

# The architecture in the header of an ELF program, or nothing.
elf_machine() { head -c 20 | od -An -tx1 | tr -d ' \n' | sed -n 's/^7f454c46.*\(....\)$/\1/p'; }

check_package() {
  built_for=$(tar --extract --to-stdout --wildcards --file "$1" '*runtime/bin/java' 2>/dev/null | elf_machine)
  [ -z "$built_for" ] || [ "$built_for" = "$(elf_machine <"$home/runtime/bin/java")" ] ||
    die "the package is not for this machine's architecture, $(uname -m)"
}

save_package() {
  tar --create --file "$1" --directory "$home" --exclude='*.aot' --exclude='*.aot.*' --exclude=training.tmp .
}

# install_package FILE VERSION [afresh]: unpacks beside the installation, because /var may be mounted with noexec.
install_package() {
  unpacked=${home:?}.unpacked
  rm -rf "$unpacked" "$home.new"
  bounded mkdir -m 700 "$unpacked" "$unpacked/tree" && chmod 755 "$unpacked/tree" &&
    bounded tar --extract --no-same-owner --file "$1" --directory "$unpacked/tree" && {
    installer=$(find "$unpacked/tree" -maxdepth 2 -name install.sh | head -n 1)
    installer=${installer:-$unpacked/install.sh}
    echo "$2" >"${installer%/*}/lib/package-version"
    # Moved into place, because install.sh's copy may not fit on the disk.
    [ $# = 2 ] || { rm -rf "$home" "$home.old" && mv "${installer%/*}" "$home" && installer=$home/install.sh; }
    bounded "$installer" --prefix="$prefix/"
  }
  failed=$?
  rm -rf "$unpacked"
  [ $failed = 0 ]
}

# install.sh runs scripts of the version that it replaces, so a version whose scripts fail is deleted first.
restore_package() { install_package "$1" "$2" || install_package "$1" "$2" afresh; }
