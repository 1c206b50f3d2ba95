# shellcheck shell=bash
# Decides what a suite's results mean. Sourced by command.sh.

readonly not_applicable=conformance/not-applicable.txt

# One line for each listed test, with tabs between: the suites, the reason and the test.
exceptions() {
  awk '/^#/ || !NF { next }
    /^  / { sub(/^ +/, ""); print suites "\t" reason "\t" $0; next }
    { suites = reason = $0; sub(/: .*/, "", suites); sub(/^[^:]*: /, "", reason) }' $not_applicable
}

# judge SUITE RESULTS: prints each test after passed, failed or not applicable. A skipped test has not passed.
# With $reference, a listed test that passes is a failure, because then the list is wrong.
judge() {
  awk -F '\t' -v suite="$1" -v reference="${reference:-}" '
    FILENAME == "-" { if (index(" " $1 " ", " " suite " ")) listed[$3]; next }
    $1 == "passed" && reference && $2 in listed { print "failed\t" $2 " (listed as not applicable, but passes)"; next }
    $1 == "passed" { print; next }
    $2 in listed { print "not applicable\t" $2; next }
    { print "failed\t" $2 ($1 == "failed" ? "" : " (" $1 ")") }' - "$2" < <(exceptions)
}

# count_of VERDICT FILE
count_of() { awk -F '\t' -v verdict="$1" '$1 == verdict { n++ } END { print n + 0 }' "$2"; }

counts_in() {
  echo "$(count_of passed "$1") passed, $(count_of failed "$1") failed," \
    "$(count_of 'not applicable' "$1") not applicable"
}
