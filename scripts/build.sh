# shellcheck shell=bash
# Builds the product and its AOT caches. Sourced by ./dev, in the root of the checkout.
# Tests set KEELSON_PRODUCT_BUILT, so that the product under test and its caches are left alone.

: "${product:?is set by ./dev}"

# shellcheck source=scripts/maven.sh
source scripts/maven.sh

readonly training_log=dist/target/training.log

# ./dev build
build() {
  # ./dev up leaves this module out, and Maven notices only those changes of other modules that it has just built.
  rm -rf bench/target/maven-status
  assemble dist,bench
  touch bench/target/built
  train
}

# assemble MODULE,...: Maven compiles only the modules that have changed, and those that depend on them.
assemble() {
  need_maven
  say "building $product ..."
  stop_training
  # Files of earlier builds must not get into a package. The caches stay valid if the jars turn out the same.
  [[ ! -d $product ]] || find "${product:?}" ! -type d ! -name '*.aot*' -delete
  rm -rf dist/target/unpacked
  unchecked_maven "$1" || die "the build failed: see above"
  compgen -G "$product/lib/native/etcdctl-quick-*" >/dev/null ||
    say "  no C compiler found: etcdctl will start Java for every command"
  [[ -x $product/lib/native/keelson-guard ]] || say "  the guard was not compiled: nodes will refuse fenced pods"
  touch dist/target/built
  say "built $product"
}

need_product() { is_built dist/target/built || assemble dist; }

need_benchmarks() { if is_built bench/target/built; then train; else build; fi; }

# is_built FILE: whether no source is newer than this file.
is_built() {
  [[ -z ${KEELSON_PRODUCT_BUILT:-} ]] || return 0
  [[ -x $product/bin/etcd && -f $1 ]] &&
    [[ -z $(find pom.xml ./*/pom.xml ./*/*/pom.xml ./*/src/main ./*/*/src/main console/web/{src,*.js*} \
      -newer "$1" -print -quit) ]]
}

# Creates the AOT caches, which halve start times. They are optional, so a failure does not fail the build.
train() {
  stop_training
  say "checking the AOT caches; training new ones takes about three minutes ..."
  if "$product/lib/train.sh" --if-needed >$training_log 2>&1; then
    say "  AOT caches: $(cd "$product/lib" && du -h ./*.aot | sed 's,\t./, ,;s,\.aot,,' | paste -sd, | sed 's/,/, /g')"
  else
    rm -f "${product:?}"/lib/*.aot{,.*}
    say "  failed to create the AOT caches (see $training_log); programs will only start more slowly"
  fi
}

# Trains missing caches in the background once this process has exited, so that the nodes have the cores to start.
# The background mode ignores KEELSON_JAVA_HOME.
train_afterwards() {
  [[ -z ${KEELSON_PRODUCT_BUILT:-} ]] || return 0
  # shellcheck disable=SC2016 # the inner shell's arguments
  JAVA_HOME=$KEELSON_JAVA_HOME setsid --fork sh -c 'tail --pid="$1" -s 0.2 -f /dev/null; exec "$0" --background' \
    "$PWD/$product/lib/train.sh" $$ </dev/null >>$training_log 2>&1
}

stop_training() {
  [[ -n ${KEELSON_PRODUCT_BUILT:-} || ! -x $product/lib/train.sh ]] || "$product/lib/train.sh" --stop
}
