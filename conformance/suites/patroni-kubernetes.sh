# shellcheck shell=bash disable=SC2034 # the harness reads the settings
title="Patroni's scenarios, on the Kubernetes API"
needs=api

# shellcheck source=conformance/suites/patroni/scenarios.sh
source conformance/suites/patroni/scenarios.sh

# For an outage, the scenarios pause the process whose command line has "localkube", with sudo. They see only the
# processes of this suite, and may signal those without it.
run() {
  start_api localkube
  mkdir bin
  ln -s /usr/bin/env bin/sudo
  PATRONI_KUBERNETES_CONTEXT=$(kubectl config current-context) run_scenarios kubernetes
}
