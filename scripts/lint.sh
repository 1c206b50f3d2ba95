# shellcheck shell=bash
# The linters for everything but Java, which Maven checks. Sourced by ./dev, in the root of the checkout.

lint() {
  need_packages shellcheck:shellcheck perlcritic:libperl-critic-perl npm:npm
  lint_scripts && lint_perl && lint_pages
}

# All shell scripts, except those that are older than this check and do not pass it.
lint_scripts() {
  find dev .ci bench/run ./scripts ./*/scripts ./*/src ./*/*/src -type f \( -name '*.sh' -o -name dev -o -name run \
    -o -path './dist/src/main/lab/*' \) |
    grep -vxF -f scripts/not-linted.txt | xargs shellcheck -x
}

lint_perl() {
  find ./*/src \( -name '*.pl' -o -name '*.pm' \) -exec perlcritic --noprofile --quiet {} +
}

# The scripts of web pages. Each has its own global scope, which tsc assumes only of modules.
lint_pages() {
  local tools=target/lint scripts
  mapfile -t scripts < <(find ./*/src/main -name '*.js')
  mkdir -p $tools
  if [[ scripts/lint/package-lock.json -nt $tools/node_modules ]]; then
    cp scripts/lint/package{,-lock}.json $tools
    (cd $tools && npm ci --prefer-offline --ignore-scripts --no-audit --no-fund --loglevel=error) || return
  fi
  cp scripts/lint/eslint.config.js $tools
  $tools/node_modules/.bin/eslint --config $tools/eslint.config.js --max-warnings 0 "${scripts[@]}" &&
    $tools/node_modules/.bin/tsc --strict --allowJs --checkJs --noEmit --skipLibCheck --moduleDetection force \
      --target es2022 --lib es2022,dom,dom.iterable --typeRoots $tools/none "${scripts[@]}"
}
