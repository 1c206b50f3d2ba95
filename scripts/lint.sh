# shellcheck shell=bash
# The linters for everything but Java, which Maven checks. Sourced by ./dev, in the root of the checkout.

need_linters() { need_packages shellcheck:shellcheck perlcritic:libperl-critic-perl; }

lint() {
  lint_scripts && lint_perl && bash console/scripts/install.sh && lint_console && lint_pages
}

# All shell scripts, except those that are older than this check and do not pass it.
lint_scripts() {
  find dev .ci bench/run ./scripts ./conformance ./*/scripts ./*/src ./*/*/src -type f \( -name '*.sh' -o -name dev \
    -o -name run -o -path './dist/src/main/lab/*' \) |
    grep -vxF -f scripts/not-linted.txt | xargs shellcheck -x
}

lint_perl() {
  find ./*/src \( -name '*.pl' -o -name '*.pm' \) -exec perlcritic --noprofile --quiet {} +
}

readonly web_tools=$PWD/console/web/node_modules/.bin

lint_console() {
  (cd console/web && "$web_tools/eslint" --max-warnings 0 . && "$web_tools/tsc" && "$web_tools/tsc" -p tests)
}

# The scripts of the examples' pages. Each has its own global scope, which tsc assumes only of modules.
lint_pages() {
  local scripts
  mapfile -t scripts < <(find ./*/src/main -name '*.js')
  "$web_tools/eslint" --config console/web/eslint.pages.config.js --max-warnings 0 "${scripts[@]}" &&
    "$web_tools/tsc" --strict --allowJs --checkJs --noEmit --skipLibCheck --moduleDetection force \
      --target es2022 --lib es2022,dom,dom.iterable --typeRoots target/none "${scripts[@]}"
}
