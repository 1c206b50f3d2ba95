#!/bin/bash
# release.sh COMMIT PRODUCT DIRECTORY JAR...: puts the programs etcd and keelson of a released commit into DIRECTORY/bin.
#
# Maven takes minutes for this, so javac compiles only what a member and a server use, against the libraries and
# generated messages of the built PRODUCT. The jar is kept in the user's cache. JAVA_HOME names the JDK.
# The JARs are libraries that the release needs and the product no longer has.
set -euo pipefail

commit=$1 product=$2 home=$3
checkout=$(readlink -f "${0%/*}/../..")
cache=${XDG_CACHE_HOME:-$HOME/.cache}/keelson/releases

die() {
  echo "release.sh: $*" >&2
  exit 1
}

git -C "$checkout" cat-file -e "$commit^{commit}" || die "this checkout lacks $commit; run: git fetch --unshallow"
# Prints a property of the release's pom.xml, if it is a version without a suffix.
property() { git -C "$checkout" show "$commit:pom.xml" | sed -n "s,.*<$1>\([0-9.]*\)<.*,\1,p"; }

# RocksDB and Ratis write the files and speak to other members, so the release gets its own versions of them.
released=$checkout/acceptance/target/released-libraries
rocksdb=$released/rocksdbjni-$(property rocksdb.version).jar
ratis=("$released"/ratis-*-"$(property ratis.version)".jar)
[[ -f $rocksdb && -f ${ratis[0]} ]] || die "$released lacks RocksDB or Ratis of $commit; add them in acceptance/pom.xml"

mkdir -p "$home/lib/native" "$cache"
git -C "$checkout" archive "$commit:dist/src/main" bin lib | tar -x -C "$home"
chmod +x "$home"/bin/*
find "$product/lib/native" -type f ! -name 'librocksdbjni-*' -exec cp -t "$home/lib/native" {} +
(cd "$home/lib/native" && "$JAVA_HOME/bin/jar" --extract --file "$rocksdb" librocksdbjni-linux{64,-aarch64}.so)
libraries=("${@:4}" "$rocksdb" "${ratis[@]}")
for library in "$product"/lib/*.jar; do
  case ${library##*/} in
    keelson-proto-* | keelson-cri-* | keelson-picocli-* | ratis-thirdparty-*) ;;
    keelson-* | ratis-* | rocksdbjni-*) continue ;;
  esac
  libraries+=("$library")
done
cp "${libraries[@]}" "$home/lib/"

jar=$cache/$commit-$({ cat "$0" && echo "${libraries[@]##*/}"; } | sha256sum | cut -c1-12).jar
if [ ! -f "$jar" ]; then
  work=$(mktemp -d "$cache/build.XXXXXX")
  trap 'rm -rf "$work"' EXIT
  mkdir "$work/sources" "$work/classes"
  git -C "$checkout" archive "$commit" '*/src/main/*' ':!bench' | tar -x -C "$work/sources"
  cd "$work/sources"
  # The agent is left out of the releases in which no other module needs it.
  if [ ! -d setup ]; then
    rm -r agent
    sed -Ei '/^import dev.keelson.agent|AgentClasses/d; s/(Agent|Token|Hollow)Command\.class,?//g' \
      dist/src/main/java/dev/keelson/dist/Main.java
  fi
  # Since 0.2.0, the typed views of Kubernetes' objects are generated from the schema tables.
  if [ -d orchestrator/generator ]; then
    mapfile -t tables < <(for table in enumerations kube-schema unserved-types; do
      find orchestrator/model -name $table.tsv
    done)
    "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$home/lib/*" \
      "$(find orchestrator/generator -name GenerateViews.java)" "$PWD/views/src/main/java" "${tables[@]}"
  fi
  # Besides the two programs, the classes that only META-INF/services names.
  mapfile -t roots < <(find . -path '*/dist/Main.java' -o -path '*/api/etcd/Main.java' \
    -o -name QuietStart.java -o -name LogMetrics.java -o -name ApiAddress.java)
  "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-Xms512m -proc:none -nowarn -encoding UTF-8 \
    -sourcepath "$(find . -type d -path '*/src/main/java' | paste -sd:)" -cp "$home/lib/*" -d ../classes "${roots[@]}"
  find . -type d -path '*/src/main/resources' -exec cp -R {}/. ../classes \;
  "$JAVA_HOME/bin/jar" -J-XX:TieredStopAtLevel=1 --create --no-compress --file "$work/release.jar" -C ../classes .
  mv "$work/release.jar" "$jar"
fi
# The programs read their version from this name. The commits before 0.2.0 have no release version in their pom.xml.
version=$(property revision)
cp "$jar" "$home/lib/keelson-${version:+base-}${version:-release}.jar"
