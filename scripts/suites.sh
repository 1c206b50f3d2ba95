# shellcheck shell=bash
# The suites of acceptance tests, and how one is chosen. Sourced by ./dev and .ci/run, in the root of the checkout.
# Each class *IT has one JUnit tag: core, machines, or the name of a suite. SuitesTest checks that.

readonly suites=(store api nodes install tutorials console failover volumes upgrade sites arm conformance)

# The suites that cover a file. The first matching line counts.
suites_covering() {
  case $1 in
    acceptance/*IT.java) [[ ! -e $1 ]] || tags_of "$1" ;;
    acceptance/*/tidy/*) ;;
    acceptance/scripts/upgrade-packages.sh) echo upgrade sites ;;
    acceptance/*/agents/*) echo nodes install tutorials console failover ;;
    acceptance/*/install/* | acceptance/scripts/machines/*) echo nodes install failover volumes upgrade sites ;;
    acceptance/*) echo "${suites[*]}" ;;
    */src/test/*) ;;
    docs/start/install.md | docs/operate/cluster.md) echo install ;;
    docs/operate/upgrades.md) echo install upgrade ;;
    docs/start/docker.md) echo sites ;;
    docs/operate/backups.md | docs/operate/restore.md | docs/operate/support-bundle.md) echo install ;;
    docs/store/README.md | docs/store/members.md | docs/store/recovery.md | docs/store/security.md) echo install ;;
    docs/reference/kubernetes-resources.md) echo api ;;
    docs/start/tour.md | examples/*) echo tutorials ;;
    docs/* | *.md) ;; # the core checks the other generated pages
    conformance/*) echo conformance ;;
    store/* | raft/* | api/*) echo store api failover arm conformance ;;
    etcdctl-compat/* | etcdutl/*) echo store install tutorials ;;
    orchestrator/generator/*/tables/*) ;; # its output is committed
    orchestrator/controllers/* | orchestrator/scheduler/*) echo api nodes tutorials failover volumes conformance ;;
    orchestrator/* | agent/*) echo api nodes install tutorials console failover volumes upgrade sites conformance ;;
    setup/*) echo api install failover volumes upgrade sites ;;
    localcluster/* | images/*) echo nodes install tutorials failover conformance ;;
    commands/*) echo api install tutorials console sites ;;
    console/*) echo console ;;
    bench/*[Cc]ampaign* | bench/src/main/c/*) echo failover ;;
    bench/*) echo nodes ;;
    *) echo "${suites[*]}" ;;
  esac
}

# tags_of FILE...: the tags of the top-level classes.
tags_of() { sed -n 's/^@Tag("\(.*\)")$/\1/p' "$@"; }

# affected_suites COMMIT: one suite a line, for all that differs from this commit, also if it is not committed.
affected_suites() {
  local file found suite
  found=$({ git diff -z --name-only --no-renames "$1" -- && git ls-files -z --others --exclude-standard; } |
    while IFS= read -r -d '' file; do suites_covering "$file"; done) || return
  for suite in "${suites[@]}"; do
    ! grep -qw "$suite" <<<"$found" || echo "$suite"
  done
}

# tags_of_classes NAMES: the tags of the acceptance tests that Maven selects by these names, such as A*IT,BIT$C#method.
tags_of_classes() {
  local patterns name files
  IFS=, read -r -a patterns <<<"$1"
  for name in "${patterns[@]}"; do
    name=${name%%[\$#]*} && name=${name%.java}
    mapfile -t files < <(find acceptance/src -name '*IT.java' -name "${name##*[./]}.java")
    ((${#files[@]} == 0)) || tags_of "${files[@]}"
  done | sort -u
}

# The suites that are about a file's subject. Empty if no suite is specific to the file.
suites_aimed_at() {
  case $1 in
    acceptance/* | bench/* | docs/* | */src/test/*) ;;
    agent/*[Ff]enc* | agent/*/network/peer/* | agent/*/offline/* | agent/src/main/c/*) echo failover ;;
    orchestrator/*[Ff]enc* | orchestrator/*/controller/machine/* | orchestrator/*/controller/node/*) echo failover ;;
    orchestrator/*Failover* | orchestrator/*/join/*Repair* | raft/*/leadership/*) echo failover ;;
    agent/*/volume/* | orchestrator/operations/*/volume/*) echo volumes ;;
    orchestrator/*/upgrade/* | setup/*/upgrade/* | dist/src/main/package/upgrade*) echo upgrade ;;
    orchestrator/*/witness/* | orchestrator/*/tunnel/*) echo sites ;;
    orchestrator/apiserver/*) echo api conformance ;;
  esac
}

# newest_changes COMMIT: the files of this commit and of those in the three hours before it, as often as they changed.
newest_changes() {
  local time
  time=$(git log -1 --format=%ct "$1") || return
  git log -z --format= --name-only --no-renames --max-age=$((time - 3 * 3600)) "$1" --
}

# suite_of_commit HASH: the suite that CI runs. The hash picks one of the newest changes that affect a suite, and then
# one of its suites. So the more changes a suite is about, the likelier it is.
suite_of_commit() {
  local file names choices=() candidates=("${suites[@]}")
  while IFS= read -r -d '' file; do
    names=$(suites_aimed_at "$file")
    [[ -n $names ]] || names=$(suites_covering "$file")
    [[ $names =~ ^(core|machines)?$ ]] || choices+=("$names")
  done < <(newest_changes "$1")
  ((${#choices[@]} == 0)) || read -r -a candidates <<<"${choices[16#${1:8:8} % ${#choices[@]}]}"
  echo "${candidates[16#${1:0:8} % ${#candidates[@]}]}"
}
