# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="Kubernetes' tests of its storage layer, on the store"
needs=store
tests_min=74

readonly storage_package=k8s.io/apiserver/pkg/storage/etcd3 go_root=$cache/storage-sources/root

prepare() {
  cached storage-sources debian_packages unstable '^golang-' golang-go golang-k8s-apiserver-dev golang-etcd-server-dev
  cached storage build_storage_tests "$PWD"/conformance/suites/storage/{config,server}.go
}

# The tests embed etcd. With two packages replaced, they start a program instead.
build_storage_tests() {
  local libraries=$go_root/usr/share/gocode
  install -D "$1" src/go.etcd.io/etcd/server/v3/embed/config.go
  jq -n --arg old "$libraries/src/$storage_package/testserver/test_server.go" --arg new "$2" \
    '{Replace: {($old): $new}}' >overlay.json
  with_go "$go_root" "$PWD:$libraries" test -c -vet=off -overlay=overlay.json -o storage.test $storage_package
}

versions() { echo "k8s.io/apiserver $(version_of storage-sources golang-k8s-apiserver-dev)"; }

run() {
  local test
  STORE_PROGRAM=$(etcd_program)
  export STORE_PROGRAM
  # One process each, because a test that panics would end the others.
  for test in $("$cache/storage/storage.test" -test.list="${only:-.}" | grep ^Test); do
    "$cache/storage/storage.test" -test.v -test.timeout=10m -test.run="^$test\$" >"$test.log" 2>&1 || true
    case $(grep -a "^--- [A-Z]*: $test " "$test.log") in
      '--- PASS'*) printf 'passed\t%s\n' "$test" ;;
      '--- SKIP'*) printf 'skipped\t%s\n' "$test" ;;
      *) printf 'failed\t%s\n' "$test" ;;
    esac
  done | record
}
