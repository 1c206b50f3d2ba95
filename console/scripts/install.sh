#!/usr/bin/env bash
# Installs the packages of web/package-lock.json in web/node_modules, unless they are already there.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../web"

node_major=$(sed -n 's/.*"node": ">=\([0-9]*\)".*/\1/p' package.json)
: "${node_major:?is missing from the engines of package.json}"
version=$(node --version 2>/dev/null) || version=none
if [[ ! $version =~ ^v([0-9]+) ]] || ((BASH_REMATCH[1] < node_major)) || ! command -v npm >/dev/null; then
  echo "ERROR: the console needs Node.js $node_major or later (found: $version) and npm; see https://nodejs.org" >&2
  exit 1
fi

readonly installed=node_modules/.installed-lock.json
cmp -s package-lock.json $installed && exit
# Not --prefer-offline: with it, npm trusts a cached list of versions that is older than the lock file.
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
cp package-lock.json $installed
