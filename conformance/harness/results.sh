# shellcheck shell=bash
# How a suite reports its tests. Sourced by run.sh.

: "${work:?}"

# Reads one line for each test: passed, failed or skipped, a tab, and its name. Shows the progress.
record() {
  local outcome test count=0
  while IFS=$'\t' read -r outcome test; do
    printf '%s\t%s\n' "$outcome" "$test" >>"$work/results"
    count=$(wc -l <"$work/results")
    printf '  %3d %-7s %s\n' "$count" "$outcome" "${test:0:105}" >&2
  done
}

# check FUNCTION...: for a program that has no suite. Each function is a test, and fails at its first failed command.
check() {
  local test outcome
  for test; do
    [[ $test =~ ${only:-} || ${test//_/ } =~ ${only:-} ]] || continue
    outcome=passed
    set +e
    (
      set -ex
      "$test"
    ) </dev/null >"$work/$test.log" 2>&1
    # shellcheck disable=SC2181 # in a condition, Bash would ignore -e
    (($? == 0)) || outcome=failed
    set -e
    record <<<"$outcome"$'\t'"${test//_/ }"
    [[ $outcome == passed ]] || tail -n 8 "$work/$test.log" | cut -c 1-200 | sed 's/^/        /' >&2
  done
}

# prints PATTERN COMMAND...: the command succeeds, and its whole output matches the shell pattern.
prints() {
  local printed
  printed=$("${@:2}") || return
  # shellcheck disable=SC2053 # a pattern
  [[ $printed == $1 ]] || { say "expected '$1', but got '$printed'" && return 1; }
}

# refuses TEXT COMMAND...: the command fails with this text in its output.
refuses() {
  local printed
  ! printed=$("${@:2}" 2>&1) || { say "expected a failure, but got '$printed'" && return 1; }
  [[ $printed == *"$1"* ]] || { say "expected '$1', but got '$printed'" && return 1; }
}
