#!/usr/bin/env bash
# runtime.sh JDK DIRECTORY [JMODS EMULATOR...]: creates the Java runtime of the packages, from the JDK's own modules or
# from those of another architecture.
set -euo pipefail

jdk=$1
runtime=$2
jmods=${3:-}
emulator=("${@:4}")

# PackagesIT compares this list with what Keelson's classes use. Besides those: java.sql and java.xml for libraries,
# jdk.naming.dns for SRV discovery, jdk.jcmd and jdk.jfr for diagnosis.
modules=java.base,java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.httpserver,jdk.jcmd
modules+=,jdk.jfr,jdk.management,jdk.naming.dns,jdk.net,jdk.security.auth,jdk.unsupported,jdk.zipfs

# Not compressed: the packages are, and classes load faster. Line numbers stay, for stack traces.
"$jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --add-modules $modules --no-header-files --no-man-pages \
  ${jmods:+--module-path "$jmods"} --exclude-files='**.debuginfo' \
  --add-options='-Djavax.net.ssl.trustStore=NONE -Djavax.net.ssl.trustStoreType=SystemRoots' --output "$runtime"
chmod -R u+w "$runtime"

# jlink copies the CA certificates of the build machine. SystemRoots reads those of the machine that runs Keelson instead.
rm -f "$runtime/lib/security/cacerts"
security=$runtime/conf/security/java.security
providers=$(grep -c '^security\.provider\.[0-9]*=' "$security")
echo "security.provider.$((providers + 1))=dev.keelson.base.SystemRoots" >>"$security"

# Archives of the JDK's own classes, for starts without an AOT cache. They hold no machine code. The programs in bin/ use
# compact object headers; the hub of a local cluster does not.
for headers in + -; do
  "${emulator[@]}" "$runtime/bin/java" -Xshare:dump -Xms128m -Xmx128m -XX:+UseG1GC -XX:-UsePerfData \
    -XX:${headers}UseCompactObjectHeaders >/dev/null
done
