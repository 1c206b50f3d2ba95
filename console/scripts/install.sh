#!/usr/bin/env bash
# Installs the packages of web/package-lock.json in web/node_modules, unless they are already there.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../web"

readonly installed=node_modules/.installed-lock.json
cmp -s package-lock.json $installed && exit
if ! command -v npm >/dev/null; then
  echo "Building the console needs Node.js 18 or later and npm: install the Debian package npm, or run ./dev build." >&2
  exit 1
fi
# Not --prefer-offline: with it, npm trusts a cached list of versions that is older than the lock file.
npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
cp package-lock.json $installed
