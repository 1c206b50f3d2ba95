# shellcheck shell=bash
# Installs the programs that tests run. Sourced by ./dev, in the root of the checkout.

# need_programs TAG: for the core, a suite or the machines. The core needs only Debian's packages.
need_programs() {
  case $1 in
    core)
      need_packages etcd:etcd-server etcdctl:etcd-client curl:curl jq:jq ps:procps cc:gcc /usr/include/stdio.h:libc6-dev \
        openssl:openssl busybox:busybox-static zstd:zstd
      need_as_root "${node_packages[@]:?}" crun:crun faketime:faketime wg:wireguard-tools \
        wireguard-go:wireguard-go chromium:chromium mkfs.xfs:xfsprogs
      need_kubectl
      skip_kubectl_dispatcher
      ;;
    store) need_packages /usr/lib/postgresql:postgresql patroni:patroni ;;
    api)
      need_packages faketime:faketime ss:iproute2
      need_seaweedfs
      need_kubernetes
      need_glewlwyd
      ;;
    nodes)
      need_as_root /usr/lib/nginx/modules/ngx_stream_module.so:libnginx-mod-stream
      ((EUID != 0)) || { need_kubernetes && need_containerd_2; }
      ;;
    install | upgrade) need_as_root /lib/systemd/systemd:systemd ;;
    failover)
      need_as_root /lib/systemd/systemd:systemd "${debian_keyring:?}" /usr/share/doc/libsqlite3-0:libsqlite3-0
      ((EUID != 0)) || need_receivers
      ;;
    sites)
      need_as_root /lib/systemd/systemd:systemd "${debian_keyring:?}"
      ((EUID != 0)) || need_docker
      ;;
    volumes)
      need_as_root /lib/systemd/systemd:systemd /usr/lib/postgresql:postgresql setfattr:attr
      need_seaweedfs
      ;;
    tutorials)
      need_as_root "${lab_packages[@]:?}" buildah:buildah
      ((EUID != 0)) || need_prometheus_image || say "the tutorial that enables monitoring will fail"
      ;;
    console) ((EUID != 0)) || need_addon_images || say "the tests of these add-ons will fail" ;;
    arm) need_arm64_tools ;;
    machines)
      need_arm64_tools
      need_guest_tools
      need_as_root qemu-system-aarch64:qemu-system-arm qemu-system-x86_64:qemu-system-x86 \
        /usr/lib/postgresql:postgresql dnsmasq:dnsmasq-base
      ;;
  esac
}

# For the disks of guests, and to compile User-Mode Linux.
need_guest_tools() {
  need_as_root /lib/systemd/systemd:systemd mmdebstrap:mmdebstrap ssh:openssh-client "${debian_keyring:?}" \
    depmod:kmod xz:xz-utils cc:gcc /usr/include/stdio.h:libc6-dev make:make flex:flex bison:bison bc:bc
}

# For tests that are skipped without root.
need_as_root() { ((EUID != 0)) || need_packages "$@"; }

# Some installations of kubectl are a dispatcher, which asks the server for its version and then runs a kubectl.1.N
# beside it. That doubles the cost of each of the tests' thousands of calls, so they run one version directly.
skip_kubectl_dispatcher() {
  local chosen
  chosen=$(readlink -f "$(command -v kubectl)").1.32 && [[ -x $chosen ]] || return 0
  mkdir -p target/bin
  ln -sf "$chosen" target/bin/kubectl
  PATH=$PWD/target/bin:$PATH
}

# The S3 server for tests of backups. Debian has none, so they are skipped without micromamba.
need_seaweedfs() {
  local version=4.18
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/seaweedfs-$version
  export KEELSON_TEST_WEED=$prefix/bin/weed
  [[ ! -x $KEELSON_TEST_WEED ]] && command -v micromamba >/dev/null || return 0
  say "installing SeaweedFS $version in $prefix"
  micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge "seaweedfs=$version" ||
    say "continuing without SeaweedFS"
}

# Kubernetes' own servers, kubelet, kube-proxy and kubectl. Debian has no servers, so their tests are skipped without micromamba.
need_kubernetes() {
  local version=1.34.3
  local prefix=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/kubernetes-$version
  export KEELSON_TEST_KUBE_APISERVER=${KEELSON_TEST_KUBE_APISERVER:-$prefix/bin/kube-apiserver}
  [[ $KEELSON_TEST_KUBE_APISERVER == "$prefix"/* && ! -x $prefix/bin/kubectl ]] && command -v micromamba >/dev/null || return 0
  say "installing Kubernetes $version in $prefix"
  micromamba create --yes --quiet --prefix "$prefix" --channel conda-forge kubernetes-{server,node,client}="$version" ||
    say "continuing without Kubernetes"
}

# SingleSignOnIT's OIDC provider. It is only unpacked, because installing it enables a service with a known password.
need_glewlwyd() {
  local root=target/glewlwyd work libraries
  "$root/usr/bin/glewlwyd" --version &>/dev/null && return
  work=$(mktemp -d)
  (cd "$work" && { apt-get download -qq glewlwyd || { apt-get update -qq && apt-get download -qq glewlwyd; }; }) \
    &>/dev/null || die "apt-get could not download glewlwyd"
  mapfile -t libraries < <(dpkg-deb -f "$work"/*.deb Depends | grep -oE '\blib[a-z0-9.+-]+' | sed 's,.*,/usr/share/doc/&:&,')
  need_packages sqlite3:sqlite3 "${libraries[@]}"
  mkdir -p "$root"
  dpkg-deb -x "$work"/*.deb "$root"
  rm -r "$work"
}

# DockerIT's Docker and Compose, from Debian 13. They are only unpacked, because installing them starts a daemon.
need_docker() {
  local work
  [[ ! -x target/docker/docker-compose ]] || return 0
  work=$(mktemp -d)
  (cd "$work" && unpack_debian trixie docker.io docker-cli docker-compose) &>/dev/null ||
    die "apt-get could not download Docker"
  install -D -t target/docker "$work"/root/usr/{sbin/docker{d,-proxy},bin/docker,libexec/docker/cli-plugins/docker-compose}
  rm -r "$work"
}

# The servers that get notifications in MachineLossIT. Debian 13's are only unpacked, because installing them enables
# services. Debian has no Mailpit, so these tests are skipped without micromamba.
need_receivers() {
  local work programs=target/receivers
  [[ ! -x $programs/mailpit ]] && command -v micromamba >/dev/null || return 0
  work=$(mktemp -d)
  (cd "$work" && update_private_apt trixie deb && private_apt download ntfy prometheus-alertmanager &&
    for package in ./*.deb; do dpkg-deb -x "$package" root || exit; done) &>/dev/null ||
    die "apt-get could not download ntfy and Alertmanager"
  micromamba create --yes --quiet --prefix "$work/conda" --channel conda-forge mailpit=1.30.1 ||
    die "micromamba could not install Mailpit"
  mkdir -p $programs/share
  cp -r "$work/root/usr/share/prometheus" $programs/share
  install -t $programs "$work"/root/usr/bin/{ntfy,prometheus-alertmanager} "$work/conda/bin/mailpit"
  rm -r "$work"
}

# containerd 2 and a runc that it can use for user namespaces, from Debian unstable, for one node of PodsIT. They are
# unpacked with their libraries. A wrapper could not choose those, because these programs execute themselves again.
need_containerd_2() {
  local home=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/containerd-2 log
  export KEELSON_TEST_CONTAINERD_2=$home/bin
  [[ ! -d $home/bin ]] || return 0
  need_packages patchelf:patchelf "$debian_keyring"
  say "unpacking containerd 2 in $home"
  log=$(mktemp)
  unpack_containerd_2 "$home" >"$log" 2>&1 || {
    tail -n 10 "$log" >&2
    say "continuing without containerd 2"
  }
  rm -f "$log"
}

unpack_containerd_2() (
  local home=${1:?} loader program
  rm -rf "$home" && mkdir -p "$home"/unpacking/{root,bin} && cd "$home/unpacking" && unpack_debian unstable containerd runc &&
    mv root/usr/lib/*-linux-gnu* ../lib && mv root/usr/{bin/{containerd*,ctr},sbin/runc} bin &&
    loader=$(compgen -G "$home/lib/ld-linux*") || exit
  for program in bin/*; do
    "$program" -v || { patchelf --set-interpreter "$loader" --set-rpath "$home/lib" "$program" && "$program" -v; } || exit
  done
  mv bin .. && rm -r "$home/unpacking"
)
