# shellcheck shell=bash disable=SC2034 # the harness reads the settings
title="Patroni's scenarios, on etcd's API v3"
needs=store

# shellcheck source=conformance/suites/patroni/scenarios.sh
source conformance/suites/patroni/scenarios.sh

run() { run_scenarios etcd3; }
