# shellcheck shell=bash
# How ./dev runs Maven. Sourced by ./dev, in the root of the checkout.

# shellcheck source=dist/src/main/lib/java.sh
source dist/src/main/lib/java.sh

# On two cores, a concurrent collector takes more from a build than it gives. Large pages and compact headers save the
# compiler about 5 %.
readonly maven_java_options="--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
${quick_to_settle//$'\n'/} -XX:+UseSerialGC -Xms1g -XX:+UseTransparentHugePages -XX:+UseCompactObjectHeaders \
${MAVEN_OPTS:-}"

readonly maven_arguments=(-B -ntp)

# Debian's packages of Maven and Node.js are too old. The build checks both versions.
need_maven() {
  command -v mvn >/dev/null || die "install Maven 3.10 or later from https://maven.apache.org, and put mvn on the PATH"
  need_jdk
}

# The build runs java itself. Where Maven has a fitting JDK of its own, it would take the one on the PATH, however old.
maven() {
  PATH=$KEELSON_JAVA_HOME/bin:$PATH JAVA_HOME=$KEELSON_JAVA_HOME MAVEN_OPTS=$maven_java_options \
    mvn "${maven_arguments[@]}" "$@"
}

# For goals that compile. The compiler loads Error Prone anew for each module and for its tests, so that it never gets
# fast, unless it is on the class path of the process. The script mvn cannot put it there, so this does what that does
# in Maven 3. It halves the time of compiling.
compiling_maven() {
  local home checkers=target/checkers.classpath
  home=$(dirname "$(dirname "$(readlink -f "$(command -v mvn)")")")
  if ! grep -qs '^main is org.apache.maven.cli.MavenCli' "$home/bin/m2.conf" ||
    [[ -e ~/.mavenrc || -e /etc/mavenrc || -n ${MAVEN_ARGS:-} ]]; then
    maven "$@"
    return
  fi
  [[ $checkers -nt pom.xml && -e $(cut -d: -f1 $checkers) ]] ||
    maven -q -N -Pcheckers dependency:build-classpath -DincludeScope=runtime -Dmdep.regenerateFile=true \
      -Dmdep.outputFile=$checkers || return
  # shellcheck disable=SC2086 # several options in one variable
  PATH=$KEELSON_JAVA_HOME/bin:$PATH JAVA_HOME=$KEELSON_JAVA_HOME "$KEELSON_JAVA_HOME/bin/java" \
    @.mvn/jvm.config $maven_java_options -cp "$home/boot/*:$(<$checkers)" "-Dclassworlds.conf=$home/bin/m2.conf" \
    "-Dmaven.home=$home" "-Dmaven.multiModuleProjectDirectory=$PWD" \
    org.codehaus.plexus.classworlds.launcher.Launcher "${maven_arguments[@]}" "$@"
}

# Maven does not notice that the compiler's options have changed. This file is older than all unchecked classes.
readonly unchecked_since=target/unchecked-since

# checked_maven ARGUMENT...: compiles with the linters, also what unchecked_maven has compiled without them.
checked_maven() {
  local module
  if [[ -e $unchecked_since ]]; then
    for module in ./*/target ./*/*/target; do
      [[ ! -d $module/classes || -z $(find "$module/classes" -name '*.class' -newer $unchecked_since -print -quit) ]] ||
        rm -rf "${module:?}/maven-status"
    done
    rm $unchecked_since
  fi
  compiling_maven "$@"
}

# unchecked_maven MODULE,...: packages these modules and those that they need, without linters and tests.
# Shows one line per module; on failure the errors.
unchecked_maven() {
  local log status=0
  log=$(mktemp)
  mkdir -p target
  [[ -e $unchecked_since ]] || touch $unchecked_since
  maven package -Punchecked -T2 --builder smart --also-make --projects "$1" 2>&1 | tee "$log" |
    sed -un 's/^\[INFO\] Building \(Keelson .*\) [0-9][^ ]* *\(\[.*\]\)$/  \1 \2/p' >&2 || status=$?
  ((status == 0)) || grep -E 'ERROR|FAIL' "$log" >&2 || cat "$log" >&2
  rm -f "$log"
  return $status
}
