# Finds Java and the AOT caches, for the programs in bin/, which set $home first. Uses shell builtins where it can: a
# process that is not started saves two milliseconds.

# Options that bin/etcd and bin/keelson both set:
#   ExitOnOutOfMemoryError  a process that has lost a thread must not continue
#   MaxDirectMemorySize     limits Netty's buffers
#   TrimNativeHeapInterval  returns the memory that compilers and compactions have freed
#   -UsePerfData            avoids a file in /tmp
#   -Xlog with aot=off      servers report an unusable AOT cache in their own log
#   java.library.path       RocksDB would otherwise unpack its library to /tmp at every start

# With less inlining and fewer passes over loops, C2 finishes in half the time
# (docs/decisions/0006-launcher.md).
# shellcheck disable=SC2034 # for the programs that read this
quick_to_settle='-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800 -XX:LoopOptsCount=5
  -XX:-PartialPeelLoop -XX:LoopUnrollLimit=0 -XX:-UseLoopPredicate -XX:-UseProfiledLoopPredicate'

# By default, Java deflates idle monitors four times a second, which is a tenth of an idle agent's CPU time. It also
# relocates the AOT cache at each start, which gives every process a private copy; without that, they share its pages.
# shellcheck disable=SC2034 # for the programs that read this
at_rest='-XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=5000 -XX:ArchiveRelocationMode=0'

# Netty neither samples stack traces of its buffers, nor sets up Java's flight recorder to report on them.
# shellcheck disable=SC2034 # for the programs that read this
plain_netty='-Dio.netty.leakDetection.level=disabled -Dio.netty.jfr.enabled=false'

# A machine with less memory, in MiB, counts as small: its server trades speed for memory, and it trains no AOT caches.
# shellcheck disable=SC2034 # for the programs that read this
small_machine_mib=1200

# Sets machine_mib to MemTotal, the file's first line.
find_memory() {
  read -r _ machine_mib _ </proc/meminfo
  machine_mib=$((machine_mib / 1024))
}

# The release file gives a JDK's version without starting it (starting costs 40 ms).
is_java_25() {
  [ -x "$1/bin/java" ] && [ -r "$1/release" ] && while IFS= read -r line; do
    case $line in
      'JAVA_VERSION="25"' | 'JAVA_VERSION="25.'*) return 0 ;;
    esac
  done <"$1/release"
  return 1
}

# find_java PROGRAM: sets java_home, or prints an error and exits.
find_java() {
  for candidate in "${KEELSON_JAVA_HOME:-}" "$home/runtime" "${JAVA_HOME:-}" \
    /usr/lib/jvm/*25* /usr/local/lib/jvm/*25* /opt/java/* /opt/*jdk*25*; do
    if [ -n "$candidate" ] && is_java_25 "$candidate"; then
      java_home=$candidate
      return 0
    fi
  done
  on_path=$(command -v java || true)
  [ -z "$on_path" ] || on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  if [ -n "$on_path" ] && is_java_25 "$on_path"; then
    java_home=$on_path
    return 0
  fi
  echo "$1: no Java 25 found in KEELSON_JAVA_HOME (${KEELSON_JAVA_HOME:-not set}), JAVA_HOME" \
    "(${JAVA_HOME:-not set}), PATH, /usr/lib/jvm, /usr/local/lib/jvm or /opt: install a JRE or JDK 25 (for example" \
    "temurin-25-jre, or openjdk-25-jre-headless) or set KEELSON_JAVA_HOME to one." >&2
  exit 1
}

# Without these, a cache holds machine code for the processor that it was trained on, and Java crashes on an older one.
portable_aot='-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching'

# identify JARS: sets identity to the checksums of the Java release and of the jars. JARS are patterns in lib/.
identify() {
  # shellcheck disable=SC2046,SC2086 # patterns; and one line of words
  set -- $(cd "$home/lib" && cksum - $1 <"$java_home/release")
  identity="$*"
}

# cache_matches NAME JARS: whether lib/NAME.aot was trained with this Java and these jars. Java itself does not notice
# that a jar has changed, and would run old classes among new ones. Timestamps cannot tell: a copy has new ones.
cache_matches() {
  [ -r "$home/lib/$1.aot" ] && [ -r "$home/lib/$1.aot.id" ] && read -r trained <"$home/lib/$1.aot.id" &&
    identify "$2" && [ "$trained" = "$identity" ]
}

# choose_cache NAME JARS: sets class_path; aot, the option for the cache, if any; and aot_state, which servers log.
choose_cache() {
  class_path=
  set -f
  for pattern in $2; do
    set +f
    for jar in "$home"/lib/$pattern; do
      class_path=$class_path${class_path:+:}$jar
    done
  done
  aot=
  if [ -n "${KEELSON_AOT_TRAINING:-}" ]; then
    identify "$2"
    echo "$identity" >"$KEELSON_AOT_TRAINING.id"
    aot=-XX:AOTCacheOutput=$KEELSON_AOT_TRAINING
    aot_state=training
  elif cache_matches "$1" "$2"; then
    aot=-XX:AOTCache=$home/lib/$1.aot
    aot_state=current
  elif [ -e "$home/lib/$1.aot" ]; then
    aot_state=outdated
  else
    aot_state=missing
  fi
  aot_state=$aot_state:$home/lib/$1.aot
}
