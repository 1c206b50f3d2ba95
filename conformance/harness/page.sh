# shellcheck shell=bash
# Writes the results into the manual and the README. Sourced by command.sh.

readonly conformance_page=docs/reference/conformance.md

# write_page SUITE VERSIONS VERDICTS: the rows of the other suites stay as they are.
write_page() (
  exec 9<conformance/harness/page.sh && flock 9 # suites may run side by side
  row="| \`$1\` | ${title:?} | $2 | $(count_of passed "$3") | $(count_of failed "$3") |"
  rows=$({ result_rows | sed "/^| \`$1\` /d" && echo "$row $(count_of 'not applicable' "$3") |"; } | LC_ALL=C sort)
  replace_block $conformance_page results "| name | what runs | versions | passed | failed | not applicable |
|---|---|---|--:|--:|--:|
$rows"
  replace_block $conformance_page exceptions "$(exception_table)"
  replace_block README.md conformance "$(readme_line)"
)

result_rows() { sed -n '/^<!-- results /,/^<!-- end -->/ { /^| `/p }' $conformance_page; }

exception_table() {
  printf '%s\n' '| suite | tests | reason |' '|---|--:|---|'
  exceptions | cut -f 1,2 | uniq -c | sed -E 's/^ *([0-9]+) (.*)\t(.*)/| \2 | \1 | \3 |/'
}

readme_line() {
  result_rows | awk -F '|' -v page=$conformance_page '{ passed += $5; failed += $6; other += $7 } END {
    printf "[Tests with other projects\047 suites and programs](%s) passed: %d, failed: %d, not applicable: %d.\n",
      page, passed, failed, other }'
}

# replace_block FILE NAME TEXT: replaces the lines between <!-- NAME ... --> and <!-- end -->.
replace_block() {
  local changed
  grep -q "^<!-- $2 " "$1" || die "$1 has lost its line <!-- $2 ... -->; restore it with git"
  changed=$(text=$3 awk -v mark="<!-- $2 " '
    /^<!-- end -->/ { inside = 0 }
    !inside { print }
    index($0, mark) == 1 { inside = 1; print "\n" ENVIRON["text"] "\n" }' "$1")
  echo "$changed" >"$1"
}
