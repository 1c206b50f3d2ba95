# shellcheck shell=bash
# The programs that ./dev bench compares Keelson with. Sourced by ./dev, in the root of the checkout.
# They are kept in the user's cache; nothing is installed.

readonly peer_cache=${XDG_CACHE_HOME:-$HOME/.cache}/keelson

# with_peers ARGUMENT...: sets bench_arguments to these, plus the paths of the peers that they do not name.
with_peers() {
  local word
  bench_arguments=("$@")
  [[ " $* " != *' --help '* ]] || return 0
  bench_arguments=()
  for word in "$@"; do
    if [[ $word == --against=* && ! -d ${word#*=} ]]; then
      word=--against=$(built_commit "${word#*=}") || exit
    fi
    bench_arguments+=("$word")
  done
  ! needs_load_program "$@" || add_load_program
  # Commands, such as growth, need neither etcd nor Kubernetes.
  if [[ " $* " == *' fleet '* ]]; then
    need_kubectl >&2
    [[ $* =~ --side=(other|both) && " $*" != *' --against='* ]] || return 0
  else
    for word in "$@"; do [[ $word == --* && $word != --jmh ]] || return 0; done
  fi
  [[ " $*" == *' --etcd='* || " $*" == *' --against='* ]] || add_etcd
  [[ " $*" == *' --kubernetes='* ]] || add_kubernetes
}

needs_load_program() {
  case " $* " in
    *' --benchmark='* | *' --jmh '* | *' api '* | *' growth '* | *' fleet '* | *' proxy '*) return 1 ;;
    *' --only='*) [[ $* =~ --only=[^[:space:]]*(cold|warm|put|get|range) ]] ;;
  esac
}

# etcd's tools/benchmark. Neither Debian nor conda-forge ships it as a binary.
add_load_program() {
  local program=$peer_cache/benchmark
  if [[ ! -x $program ]]; then
    need_packages /usr/share/keyrings/debian-archive-keyring.gpg:debian-archive-keyring
    say "building etcd's load program from Debian's sources: some minutes, and 3 GB of temporary files"
    mkdir -p "$peer_cache"
    build_load_program "$program"
    [[ -x $program ]] || die "could not build etcd's tools/benchmark: see above, or set --benchmark=PROGRAM"
  fi
  bench_arguments+=("--benchmark=$program")
}

build_load_program() (
  work=$(mktemp -d "$peer_cache/fetch.XXXXXX") || exit
  trap 'rm -rf "${work:?}"' EXIT
  (cd "$work" && fetch_load_sources && compile_load_program "$1") >"$work/log" 2>&1 || tail -n 20 "$work/log" >&2
)

# Unpacks Go and etcd's libraries into ./root. Only the source package has etcd's directory tools.
fetch_load_sources() {
  local packages package
  update_private_apt unstable deb deb-src &&
    private_apt install --simulate --no-install-recommends golang-etcd-server-dev golang-go >plan || return
  mapfile -t packages < <(awk '$1 == "Inst" && $2 ~ /^golang/ { print $2 }' plan)
  private_apt download "${packages[@]}" && private_apt source --download-only etcd || return
  for package in ./*.deb; do dpkg-deb -x "$package" root || return; done
  tar -xf etcd_*.orig.tar.?z -C root/usr/share/gocode/src/go.etcd.io/etcd --strip-components=1 \
    --wildcards '*/tools/benchmark'
}

# compile_load_program OUTPUT: from ./root, without modules, as Debian builds Go programs.
compile_load_program() {
  local roots=("$PWD"/root/usr/lib/go-[0-9]*)
  GOROOT=${roots[0]} GOPATH=$PWD/root/usr/share/gocode GOCACHE=$PWD/go-cache GO111MODULE=off GOTOOLCHAIN=local \
    CGO_ENABLED=0 "${roots[0]}/bin/go" build -buildvcs=false -o "$1" go.etcd.io/etcd/tools/benchmark
}

add_kubernetes() {
  need_kubernetes >&2
  if [[ -x ${KEELSON_TEST_KUBE_APISERVER:?} ]]; then
    bench_arguments+=("--kubernetes=${KEELSON_TEST_KUBE_APISERVER%/*}")
  else
    say "Kubernetes will not be measured: install micromamba, or set --kubernetes=DIRECTORY"
  fi
}

add_etcd() {
  local newest
  need_packages /usr/share/keyrings/debian-archive-keyring.gpg:debian-archive-keyring
  fetch_etcd debian-unstable unpack_debian unstable etcd-server etcd-client
  ! command -v micromamba >/dev/null ||
    fetch_etcd conda-forge micromamba create --yes --quiet --no-deps --prefix ./root/usr --channel conda-forge etcd
  newest=$(newest_etcd "$peer_cache"/etcd-*/root/usr/bin/etcd /usr/bin/etcd)
  if [[ $newest != "$peer_cache"/* ]]; then
    say "found no newer etcd that runs on this machine; using the installed one (or set --etcd=PROGRAM)"
    need_packages /usr/bin/etcd:etcd-server /usr/bin/etcdctl:etcd-client
    newest=/usr/bin/etcd
  fi
  bench_arguments+=("--etcd=$newest")
}

# fetch_etcd SOURCE COMMAND...: COMMAND adds etcd to ./root, in an empty directory. A copy is renewed after a week.
fetch_etcd() (
  local source=$1 cached=$peer_cache/etcd-$1 work
  shift
  [[ -z $(find "$cached" -maxdepth 0 -mtime -7 2>/dev/null) ]] || return 0
  say "fetching etcd from $source"
  mkdir -p "$peer_cache" && work=$(mktemp -d "$peer_cache/fetch.XXXXXX") && cd "$work" || return 0
  if "$@" >log 2>&1; then
    rm -rf "$cached" && mkdir "$cached" && mv root "$cached"
  else
    tail -n 5 log >&2
    say "could not fetch etcd from $source: see above"
  fi
  rm -rf "$work"
)

# newest_etcd PROGRAM...: prints the one with the highest version, among those that run on this machine.
newest_etcd() {
  local program version
  for program in "$@"; do
    version=$("$program" --version 2>/dev/null | sed -n 's/^etcd Version: //p') || continue
    echo "$version $program"
  done | sort -V | tail -n 1 | cut -d ' ' -f 2-
}

# built_commit COMMIT: prints the directory of its product. The commit's own ./dev builds it, so that it has its own
# launchers, libraries and AOT caches.
built_commit() {
  local commit tree
  commit=$(git rev-parse --quiet --verify "$1^{commit}") ||
    die "--against: $1 is neither a directory nor a commit of this checkout (git fetch --unshallow gets old commits)"
  tree=$peer_cache/builds/$commit
  if [[ ! -f $tree/dist/target/built ]]; then
    say "building $1 in $tree, which takes some minutes"
    { rm -rf "$tree" && mkdir -p "$tree" && git archive "$commit" | tar -x -C "$tree" && "$tree/dev" build; } >&2 ||
      die "could not build $1: see above"
  fi
  echo "$tree/dist/target/keelson"
}
