# shellcheck shell=bash disable=SC2154 # the harness sets the variables
# Builds the suite from Debian 12's sources of Kubernetes. Later source packages have only kubectl.

prepare_e2e() {
  cached kubernetes-go debian_packages bookworm '^golang-' golang-1.19-go golang-github-modern-go-reflect2-dev
  cached kubernetes-sources e2e_sources
  cached kubernetes build_e2e
}

e2e_sources() {
  local library=github.com/modern-go/reflect2
  debian_source bookworm kubernetes
  mkdir -p src/k8s.io
  mv source src/k8s.io/kubernetes
  cd src/k8s.io/kubernetes || return
  # The vendored version crashes with Go 1.18 and later.
  rm -r "vendor/${library:?}"
  cp -r "$cache/kubernetes-go/root/usr/share/gocode/src/$library" vendor/$library
  # Before each test, the framework waits for a token Secret of the default account. Kubernetes 1.24 removed those.
  sed -i 's/return len(t.Secrets) > 0, nil/return t != nil, nil/' test/e2e/framework/util.go
  # The files that the tests read. make generated_files would also do that, but takes minutes.
  e2e_go build -o go-bindata ./vendor/github.com/go-bindata/go-bindata/go-bindata
  ./go-bindata -nometadata -pkg generated -o test/e2e/generated/bindata.go \
    test/{conformance/testdata,e2e/testing-manifests,fixtures}/...
}

e2e_go() { with_go "$cache/kubernetes-go/root" "$cache/kubernetes-sources" "$@"; }

build_e2e() {
  local root=k8s.io/kubernetes version flags=-s package
  version=$(version_of kubernetes-sources kubernetes)
  for package in "$root"/vendor/k8s.io/{component-base,client-go/pkg}/version; do
    flags+=" -X $package.gitVersion=v$version -X $package.gitMajor=1 -X $package.gitMinor=20"
  done
  e2e_go build -v -ldflags="$flags" -o . $root/{cmd/kubectl,test/images/agnhost} \
    $root/vendor/{k8s.io/sample-apiserver,github.com/onsi/ginkgo/ginkgo}
  echo 'compiling the tests'
  e2e_go test -c -vet=off -ldflags="$flags" -o e2e.test $root/test/e2e
}
