# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
# What the three suites of Patroni share.
tests_min=69

prepare() {
  need_installed /usr/bin/python3:python3 "$(postgres_programs)/initdb:postgresql" pgrep:procps
  [[ $needs != api ]] || prepare_kubectl
  cached patroni debian_source trixie patroni
  cached patroni-libraries python_libraries patroni python3-{behave,coverage,etcd,psycopg2}
}

# The directory of the newest server. A client alone has such a directory too, but without initdb.
postgres_programs() { dirname /usr/lib/postgresql/*/bin/initdb | sort -V | tail -n 1; }

versions() { echo "Patroni $(version_of patroni patroni), PostgreSQL $(postgres_programs | cut -d / -f 5)"; }

# run_scenarios STORE: in a copy of the sources, because they write there. For etcd, they start a member themselves.
# BUILD_NUMBER gives them the longer time limits of Patroni's own CI.
run_scenarios() {
  mkdir -p bin
  printf '#!/bin/sh\nexec "%s" "$@"\n' "$(etcd_program)" >bin/etcd
  chmod +x bin/etcd
  cp -r "$cache/patroni/source" .
  cd source || return
  {
    DCS=$1 BUILD_NUMBER=1 PATH=$work/bin:$(postgres_programs):$PATH \
      PYTHONPATH=$PWD:$cache/patroni-libraries/root/usr/lib/python3/dist-packages \
      /usr/bin/python3 -u -m behave --include="${only:-.}" --no-junit --format=json --outfile="$work/scenarios.json" \
      --format=plain 2>&1 || (($? == 1))
  } | tee "$work/behave.log" | sed -nu 's/^Feature: /    /p' >&2
  jq -r '.[] | .name as $feature | .elements[] | select(.type == "scenario") | "\(.status)\t\($feature): \(.name)"' \
    "$work/scenarios.json" | record
  # A hook fails if Patroni has logged an unexpected error, but no scenario does.
  ! grep -a HOOK-ERROR "$work/behave.log" >&2
}
