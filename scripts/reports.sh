# shellcheck shell=bash
# Reads the reports that Surefire and Failsafe leave in target/*-reports. Sourced by tests.sh, in the root of the checkout.
# Each function takes a file whose modification time is the start of the run. Test cases are counted one by one, because
# the totals in a report leave out failures of a class's set-up and tear-down when it has nested classes.

# Classes that check guarantees: any failure of theirs may be a violation, also one that looks like a time-out.
readonly checking_classes='[.](faults|history|differential)[.]|DifferentialIT$'
readonly timeouts='[.](OutOfTime|TimeoutException|SocketTimeoutException|HttpTimeoutException)$'
# What etcdctl prints when it gives up. In a comparison that expected something else, that is a time-out and no answer.
readonly client_gave_up='Error: context deadline exceeded|exceeded header timeout'

# One line for each test case, with tabs between: passed, failed, timeout or skipped; class; method; the reason of a
# skip, or the beginning of a failure's message.
outcomes() {
  # shellcheck disable=SC2016 # awk's variables
  find . -path '*/target/*-reports/TEST-*.xml' -newer "$1" -exec awk -v timeouts="$timeouts" -v gave_up="$client_gave_up" '
    function attribute(key) {
      return match($0, " " key "=\"[^\"]*") ? substr($0, RSTART + length(key) + 3, RLENGTH - length(key) - 3) : ""
    }
    function client_timed_out(message, sides) {
      return split(message, sides, /expected: &lt;|&gt; but was: &lt;/) == 3 && sides[2] !~ gave_up && sides[3] ~ gave_up
    }
    # Two long texts would not fit, so they are shown from shortly before their first difference.
    function shortened(message, sides, at) {
      if (length(message) <= 340 || split(message, sides, /expected: &lt;|&gt; but was: &lt;/) != 3) return message
      at = 1
      while (at < length(sides[2]) && substr(sides[2], at, 1) == substr(sides[3], at, 1)) at++
      at = at > 60 ? at - 60 : 1
      return substr(sides[1], 1, 60) "from character " at ", expected: <" substr(sides[2], at, 120) "> but was: <" substr(sides[3], at, 120)
    }
    function end_case() { if (outcome) print outcome "\t" class "\t" method "\t" reason; outcome = reason = "" }
    quoted { quoted = !/\]\]><\//; next }
    /^<testsuite / { class = attribute("name"); sub(/[$].*/, "", class); cases = 0 }
    /^  <testcase / { end_case(); outcome = "passed"; method = attribute("name"); cases++ }
    /^    <(failure|error)[ >]/ {
      late = attribute("type") ~ timeouts || attribute("message") ~ /^DEADLINE_EXCEEDED/ ||
        attribute("message") ~ /^replay with -Dseed=[-0-9]+: [a-z.]+OutOfTime: / ||
        client_timed_out(attribute("message"))
      outcome = late && outcome != "failed" ? "timeout" : "failed"
      reason = substr(attribute("type") " " shortened(attribute("message")), 1, 400)
      sub(/ $/, "", reason); gsub(/&#10;/, " ", reason); gsub(/&lt;/, "<", reason); gsub(/&gt;/, ">", reason)
    }
    /^    <skipped[ >\/]/ {
      outcome = "skipped"
      reason = attribute("message")
      if (!reason) { reason = $0; sub(/.*Exception: /, "", reason); sub(/\]\]>.*/, "", reason) }
      sub(/^Assumption failed: /, "", reason)
    }
    /^<\/testsuite>/ {
      if (!cases) { outcome = "skipped"; method = "*"; reason = "no test of this class ran" }
      end_case()
    }
    /<!\[CDATA\[/ { quoted = !/\]\]><\// }' {} +
}

# The acceptance tests that deserve a second try, if nothing else is wrong: every failure of the run is a time-out.
timed_out_classes() {
  outcomes "$1" | awk -F '\t' -v checkers="$checking_classes" '
    $1 == "timeout" && $2 ~ /IT$/ && $2 !~ checkers { late[$2]; next }
    $1 == "timeout" || $1 == "failed" { wrong = 1 }
    END { if (!wrong) for (class in late) print class }' | sort
}

failed_classes() {
  outcomes "$1" | awk -F '\t' '$1 == "failed" || $1 == "timeout" { print $2 }' | sort -u
}

# The ten classes that took longest. head would close the pipe on sort, which ends this script.
slowest() {
  echo 'slowest classes, in seconds:'
  find . -path '*/target/*-reports/TEST-*.xml' -newer "$1" -exec grep -h -m 1 '<testsuite ' {} + |
    sed -E 's/.* name="([^"]*)".*/\0 \1/; s/.* time="([0-9.,]+)".* ([^ ]+)$/  \1 \2/; s/,//' | sort -rn | sed -n 1,10p
}

# summary STARTED STATUS: lists what failed or was skipped, and prints the counts. Fails when a test failed, when none
# ran, and with CI=true when one was skipped.
summary() {
  outcomes "$1" | awk -F '\t' -v status="$2" -v ci="${CI:-}" '
    $1 == "passed" { passed++ }
    $1 == "failed" || $1 == "timeout" { failed++; print "failed: " $2 " " $3 ": " $4 }
    $1 == "skipped" { skipped++; print "skipped: " $2 " " $3 ": " $4 }
    END {
      forbidden = skipped && ci == "true"
      if (status != 0) print "the build failed outside of the tests: see the first ERROR above"
      else if (NR == 0) print "no test ran: check the name; long tests need --soak, and Guest*IT needs --machines"
      if (forbidden) print "with CI=true, a skipped test is a failure: run as root, and install what it needs"
      printf "%d passed, %d failed, %d skipped\n", passed, failed, skipped
      exit (failed > 0 || NR == 0 || forbidden) }'
}
