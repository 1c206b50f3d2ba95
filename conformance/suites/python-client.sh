# shellcheck shell=bash disable=SC2034,SC2154 # the harness reads the settings, and sets the other variables
title="The cluster tests of Kubernetes' Python client, on three nodes"
needs=nodes
tests_min=46

prepare() {
  need_installed /usr/bin/python3:python3 busybox:busybox-static
  prepare_kubectl
  cached python-client debian_source trixie python-kubernetes
  cached python-client-libraries python_libraries python3-{kubernetes,pytest,pytest-timeout}
  cached python-image python_image
}

# For a server that one test forwards a port to.
python_image() {
  debian_packages trixie '^(z?lib|python3)' python3
  ln -s python3 root/usr/bin/python
  finish_image '"Cmd": ["python"]' library/python:latest
}

versions() { echo "client $(version_of python-client python-kubernetes)"; }

run() {
  start_nodes "$cache/python-image"
  cd "$cache/python-client/source" || return
  # The sources come before Debian's build of the client. A failed test is not a failed run.
  {
    PYTHONPATH=$PWD:$cache/python-client-libraries/root/usr/lib/python3/dist-packages PYTHONDONTWRITEBYTECODE=1 \
      /usr/bin/python3 -u -m pytest --verbose -p no:cacheprovider --timeout="$patience_seconds" -k "$only" \
      kubernetes/e2e_test kubernetes/dynamic 2>&1 || (($? == 1))
  } | tee "$work/pytest.log" |
    sed -nuE 's,^kubernetes/(\S+)\.py::\w+::(\w+) (PASSED|FAILED|SKIPPED|ERROR).*,\L\3\E\t\1 \2,p' | record
}
