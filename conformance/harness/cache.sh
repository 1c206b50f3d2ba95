# shellcheck shell=bash
# Gets other projects' programs and sources into the user's cache.

readonly cache=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/conformance

# cached NAME FUNCTION [ARGUMENT...]: runs FUNCTION in the empty directory $cache/NAME, unless it has succeeded there
# before with the same text and arguments. An argument that is a file counts by its content.
# Do not call it in a condition: there, Bash would go on after a command of FUNCTION has failed.
cached() (
  local directory=${cache:?}/${1:?} recipe word
  shift
  recipe=$({ declare -f "$1" && for word in "${@:2}"; do
    if [[ -f $word ]]; then cat "$word"; else echo "$word"; fi
  done; } | sha256sum)
  mkdir -p "$cache"
  exec 9>"$directory.lock"
  flock --nonblock 9 || { say "  waiting for another run that prepares $directory" && flock 9; }
  [[ $(cat "$directory/recipe" 2>/dev/null) != "$recipe" ]] || exit 0
  say "  preparing $directory; the log is ${directory##*/}.log beside it"
  rm -f "$directory/recipe"
  rm -rf "$directory"
  mkdir "$directory"
  cd "$directory" || exit
  logged "$directory.log" "$@"
  echo "$recipe" >recipe
)

# logged FILE COMMAND...: runs COMMAND with its output in FILE. Shows the last line once a minute, and the last lines
# if it fails.
logged() (
  log=${1:?}
  shift
  exec 8> >(while read -r -t 60 || (($? > 128)); do say "    ... $(tail -n 1 "$log" | cut -c 1-110)"; done)
  trap '(($? == 0)) || { tail -n 15 "$log" >&2; say "  failed: $1; see $log"; }' EXIT
  ("$@") >"$log" 2>&1 8>&-
)

# debian_apt RELEASE ARGUMENT...: apt-get for a release of Debian, whose lists are renewed once a day.
debian_apt() {
  local state=${cache:?}/apt-${1:?}
  mkdir -p "$state"
  (
    cd "$state" && flock 7 || exit
    [[ -n $(find updated -mtime -1 2>/dev/null) ]] || { update_private_apt "$1" deb deb-src && touch updated; } >&2
  ) 7>"$state/updating" || return
  private_apt -o "Dir::Etc::SourceList=$state/sources.list" -o "Dir::State::Lists=$state/lists" \
    -o "Dir::Cache=$state" -o Dir::Cache::pkgcache=packages.bin "${@:2}"
}

# debian_packages RELEASE PATTERN PACKAGE...: unpacks into ./root those of the packages and their dependencies whose
# names match PATTERN. ./versions lists them.
debian_packages() {
  local names
  debian_apt "$1" install --simulate --no-install-recommends "${@:3}" |
    awk -v pattern="$2" '$1 == "Inst" && $2 ~ pattern { print $2, substr($3, 2) }' >versions
  mapfile -t names < <(cut -d ' ' -f 1 versions)
  debian_apt "$1" download "${names[@]}"
  printf '%s\n' ./*.deb | xargs -I{} dpkg-deb -x {} root
  rm ./*.deb
}

# debian_source RELEASE PACKAGE: unpacks upstream's sources, without Debian's patches, into ./source.
debian_source() {
  local archive
  debian_apt "$1" source --download-only "$2"
  archive=$(compgen -G "$2_*.orig.tar.?z")
  mkdir source
  tar -xf "$archive" -C source --strip-components=1 --no-same-owner
  archive=${archive%.orig.*}
  echo "$2 ${archive#*_}" >versions
  rm "$2"_*
}

# python_libraries PACKAGE...: for this machine's /usr/bin/python3, into ./root.
python_libraries() {
  debian_packages "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" '^python3-' "$@"
}

# conda_programs NAME=VERSION...: into ./root/bin.
conda_programs() {
  micromamba create --yes --no-deps --prefix "$PWD/root" --override-channels --channel conda-forge "$@"
  printf '%s\n' "$@" | tr '=' ' ' >versions
}

# version_of NAME PACKAGE: upstream's version of a package in $cache/NAME.
version_of() { sed -n "s/^$2 //p" "$cache/$1/versions" | sed -E 's/^[0-9]+://; s/.*really//; s/[-+~].*//'; }

# with_go ROOT GOPATH ARGUMENT...: runs the Go that was unpacked into ROOT, without modules, as Debian builds programs.
# An interrupted build continues from Go's own cache. Optimizing would take longer than it saves in the tests.
with_go() {
  local roots=("$1"/usr/lib/go-[0-9]*)
  GOROOT=${roots[0]} GOPATH=$2 GOCACHE=$cache/go-build GO111MODULE=off GOTOOLCHAIN=local CGO_ENABLED=0 GOGC=400 \
    GOFLAGS=-buildvcs=false "${roots[0]}/bin/go" "$3" -gcflags='all=-N -l -dwarf=false' "${@:4}"
}

# Suites with an API server need it.
prepare_kubectl() { cached kubectl debian_packages unstable '^kubectl$' kubectl; }
