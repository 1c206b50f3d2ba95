# shellcheck shell=bash
# Downloads and unpacks Debian's packages in the working directory, without root and without installing them.
# They are for this machine, unless apt_architecture is set.

# private_apt ARGUMENT...: apt-get with its state in the current directory. It verifies packages as usual.
private_apt() {
  apt-get -q -o "Dir::Etc::SourceList=$PWD/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::Cache=$PWD" \
    -o "Dir::State::Lists=$PWD/lists" -o Dir::State::status=/dev/null -o Acquire::Languages=none \
    ${apt_architecture:+-o "APT::Architecture=$apt_architecture" -o "APT::Architectures=$apt_architecture"} "$@"
}

# update_private_apt SUITE TYPE...: a type is deb or deb-src.
update_private_apt() {
  local mirror type
  mirror=$(debian_mirror) || { echo "apt has no source for Debian's archive on this machine" && return 1; }
  for type in "${@:2}"; do
    echo "$type [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $1 main"
  done >sources.list
  mkdir -p lists/partial && private_apt update --error-on=any
}

# unpack_debian SUITE PACKAGE...: also unpacks their libraries.
unpack_debian() {
  local suite=$1 libraries package
  shift
  update_private_apt "$suite" deb && private_apt install --simulate --no-install-recommends "$@" >plan || return
  mapfile -t libraries < <(awk '$1 == "Inst" && $2 ~ /^z?lib/ { print $2 }' plan)
  private_apt download "$@" "${libraries[@]}" || return
  for package in ./*.deb; do dpkg-deb -x "$package" root || return; done
  rm -rf root/usr/share/{locale,man} root/usr/lib/*/gconv
}

# The mirror from which this machine installs its own release of Debian.
debian_mirror() {
  # shellcheck disable=SC2016 # a field of apt's format
  apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Component: main' \
    "Release: $(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" | grep '/debian/$' | sed -n 1p | grep .
}

# unpack_system SUITE NEEDS: unpacks NEEDS, which is written like a Depends field, and all that it depends on into
# ./root. dpkg's database there lists the packages, but none of their scripts has run.
unpack_system() {
  local package name database=root/var/lib/dpkg
  mkdir -p archives/partial $database/{info,updates} && update_private_apt "$1" deb &&
    private_apt satisfy --yes --download-only --no-install-recommends -o Debug::NoLocking=1 "$2" || return
  echo 1 >$database/info/format
  for package in archives/*.deb; do
    # shellcheck disable=SC2016 # a field of dpkg's format
    name=$(dpkg-deb --show --showformat='${binary:Package}' "$package")
    [[ $(dpkg-deb --field "$package" Multi-Arch) == same ]] || name=${name%:*}
    dpkg-deb --vextract "$package" root | sed 's,^\./$,./.,; s,^\.,,; s,/$,,' >"$database/info/$name.list" || return
    printf '%s\nStatus: install ok installed\n\n' "$(dpkg-deb --field "$package")" >>$database/status
  done
}
