#!/usr/bin/env bash
# current-jdk.sh JDK: fails if the JDK has missed a security update. Updates of a system never replace a bundled runtime.
set -euo pipefail

# Updates come every 13 weeks, and builds of them a few days later.
readonly days_max=105

minimum=$(sed -n 's,.*<bundled-java.minimum>\(.*\)<.*,\1,p' "$(dirname "$(readlink -f "$0")")/../../pom.xml")
version=$(sed -n 's/^JAVA_VERSION="\(.*\)"$/\1/p' "${1:?usage: current-jdk.sh JDK}/release")
if ! printf '%s\n' "${minimum:?}" "$version" | sort --version-sort --check=quiet; then
  echo "current-jdk.sh: $1 has version ${version:-unknown}; set KEELSON_JAVA_HOME to a JDK $minimum or later" >&2
  exit 1
fi

released=$(sed -n 's/^JAVA_VERSION_DATE="\(.*\)"$/\1/p' "$1/release")
if [[ -z $released ]] || (($(date +%s) - $(date -d "$released" +%s) > days_max * 24 * 3600)); then
  echo "current-jdk.sh: $1 is of ${released:-an unknown date}; set KEELSON_JAVA_HOME to the latest update of JDK 25" >&2
  exit 1
fi
