# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="Kubernetes' conformance suite, on three nodes"
needs=nodes
tests_min=311

# shellcheck source=conformance/suites/kubernetes/build.sh
source conformance/suites/kubernetes/build.sh
# shellcheck source=conformance/suites/kubernetes/images.sh
source conformance/suites/kubernetes/images.sh

prepare() {
  prepare_kubectl
  prepare_e2e
  prepare_e2e_images
}

versions() { echo "Kubernetes $(version_of kubernetes-sources kubernetes)"; }

run() {
  start_nodes "$cache"/kubernetes-image-*/
  ulimit -n "$(ulimit -Hn)"
  run_e2e parallel -nodes=10 -focus="($only).*\[Conformance\]" -skip='\[Serial\]'
  run_e2e serial -focus="(($only).*\[Serial\]|\[Serial\].*($only)).*\[Conformance\]"
}

# run_e2e NAME OPTION...: a failed test is not a failed run.
run_e2e() {
  local programs=$cache/kubernetes
  {
    "$programs/ginkgo" -noColor "${@:2}" "$programs/e2e.test" -- --provider=skeleton --kubeconfig="$KUBECONFIG" \
      --kubectl-path="$programs/kubectl" --num-nodes=3 --minStartupPods=0 --dump-logs-on-failure=false \
      --disable-log-dump 2>&1 || (($? == 1))
  } | tee "$1.log" | grep --line-buffered -aoE '\{"msg":"(PASSED|FAILED) .*\}' |
    jq --unbuffered -r '.msg | (.[:6] | ascii_downcase) + "\t" + .[7:]' | record || [[ -n $only ]]
}
