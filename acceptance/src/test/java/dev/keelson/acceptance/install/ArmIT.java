package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The arm64 packages, built on amd64 and run by qemu-user. Their libraries are those of the arm64 etcd image. */
@Tag("arm")
final class ArmIT {
  private static final String[] PATIENT = {"--heartbeat-interval=500", "--election-timeout=5000"};

  @TempDir
  private static Path directory;

  @BeforeAll
  static void unpack() {
    assumeTrue(Packages.HOST.equals("amd64"), "cross builds need an amd64 machine");
    shell().succeeds("""
        blob() { tar -xOf "$1" "blobs/sha256/${2#*:}"; }
        unpack_image() {
          manifest=$(blob "$1" $(tar -xOf "$1" index.json | jq -r '.manifests[0].digest'))
          blob "$1" $(jq -r .config.digest <<<"$manifest") >$2.json
          for layer in $(jq -r '.layers[].digest' <<<"$manifest"); do blob "$1" $layer | tar -xzC $2; done
        }
        mkdir tree etcd pause libraries
        tar -xzf '%s' -C tree --strip-components=1
        dpkg-deb --raw-extract '%s' deb
        unpack_image '%s' etcd
        mkdir store && tar -xzf '%s' -C store --strip-components=1
        dpkg-deb --raw-extract '%s' store-deb
        unpack_image tree/share/images/pause.tar pause
        ln -s ../etcd/{lib,usr} libraries
        echo '#!/bin/sh\nexec qemu-aarch64 -cpu cortex-a72 -L "'$PWD'/libraries" "$@"' >emulate
        mv tree/runtime/bin/java{,.arm64}
        echo '#!/bin/sh\nexec "'$PWD'/emulate" "$0.arm64" "$@"' >tree/runtime/bin/java
        chmod +x emulate tree/runtime/bin/java
        echo '#!/bin/sh\nKEELSON_JAVA_HOME= exec "'$PWD'/tree/bin/etcd" "$@"' >etcd-arm64
        chmod +x etcd-arm64
        """.formatted(Packages.tar("arm64"), Packages.deb("arm64"), Packages.etcdImage("arm64"),
            Packages.storeTar("arm64"), Packages.storeDeb("arm64")));
  }

  @Test
  void every_binary_is_for_arm64_with_any_page_size() {
    assertEquals("0x10000\nAArch64\n", shell().succeeds("""
        mkdir jars
        for jar in tree/lib/{jffi-*-native,netty-*-linux-aarch_64}.jar; do
          busybox unzip -q $jar '*aarch64-Linux/*.so' '*aarch_64.so' -d jars
        done
        test $(find jars -name '*.so' | wc -l) = 2
        { find tree deb store store-deb etcd pause jars -type f -exec readelf -hlW {} + 2>/dev/null || true; } |
          awk '$1 == "Machine:" || $1 == "LOAD" { print $NF }' | sort -u"""));
    assertEquals("arm64\narm64\n", shell().succeeds("jq -r .architecture etcd.json pause.json"));
    assertEquals("ok\n", shell().succeeds("./emulate etcd/bin/sh -c 'echo ok'"));
    shell().succeeds("ls etcd/usr/share/doc/{libc6,busybox-static}/copyright tree/lib/native/keelson-guard");
  }

  @Test
  void the_deb_names_what_its_runtime_needs() {
    for (var deb : List.of("deb", "store-deb")) {
      var control = shell().succeeds("cat " + deb + "/DEBIAN/control");
      for (var phrase : List.of("Architecture: arm64", "libc6 (>= 2.38)", "zlib1g")) {
        assertTrue(control.contains(phrase), control);
      }
    }
  }

  /** The other tests run the full tree, and so cover these files. */
  @Test
  void the_package_of_the_store_has_the_native_files_of_the_full_one() {
    assertEquals("etcdctl-quick-aarch64\nlibrocksdbjni-linux-aarch64.so\n", shell().succeeds("""
        diff -r store/runtime deb/usr/lib/keelson/runtime
        cd store/lib/native
        for file in *; do cmp $file ../../../tree/lib/native/$file; echo $file; done"""));
  }

  @Test
  void the_packages_of_both_architectures_lie_side_by_side() {
    var files = List.of(Packages.deb("arm64"), Packages.tar("arm64"), Packages.etcdImage("arm64"),
        Packages.storeDeb("arm64"), Packages.storeTar("arm64"), Packages.deb(), Packages.storeDeb("amd64"));
    assertEquals(files, files.stream().filter(Files::exists).toList());
  }

  @Test
  void three_members_serve_etcdctl_and_continue_with_members_on_amd64() {
    try (var cluster = Cluster.prepare(arm(), 3, PATIENT)) {
      cluster.members().forEach(Member::start);
      cluster.members().forEach(ArmIT::awaitReady);
      writeAtEach(cluster, "arm");
      var first = client(cluster.member(0));
      assertEquals("m3\n", first.succeeds("KEELSON_QUICK=no tree/bin/etcdctl get --print-value-only arm/m3"));
      // With false as its launcher, the native client fails if it hands the command to Java.
      assertEquals("m2\n",
          first.succeeds("./emulate tree/lib/native/etcdctl-quick-aarch64 /bin/false get --print-value-only arm/m2"));

      restartAs(Program.ours(), cluster.member(0));
      for (var leader : cluster.members().subList(0, 2)) {
        client(leader).until("leads", """
            id=$(etcdctl member list | awk -F', ' '$3 == "%s" { print $1 }')
            ETCDCTL_ENDPOINTS=%s etcdctl move-leader $id >&2
            echo leads""".formatted(leader.name(), cluster.endpoints()));
        writeAtEach(cluster, "led-by-" + leader.name());
      }
      cluster.member(1).kill();
      cluster.forget(cluster.member(1));
      writeAtEach(cluster, "one-of-each");
    }
  }

  /** Each architecture leaves tables, which defrag writes, and entries that are only in the log. */
  @Test
  void a_data_directory_opens_on_the_other_architecture() {
    try (var cluster = Cluster.start(Program.ours(), 1, PATIENT)) {
      var member = cluster.member(0);
      var client = client(member);
      var contents = "etcdctl get --prefix '' -w json | jq -e .kvs; etcdctl lease list | sort; etcdctl endpoint hashkv";
      for (var next : List.of(arm(), Program.ours())) {
        var writer = client.after("export key=for-%s; cd '%s'".formatted(next.name(), member.dataDirectory()));
        writer.succeeds("seq 20000 | etcdctl put $key/table; touch ../before-defrag; etcdctl defrag");
        // The member responds before it has written them.
        writer.untilContains(".sst", "find member/store -name '*.sst' -size +0 -newer ../before-defrag");
        writer.succeeds("etcdctl put $key/log value --lease=$(etcdctl lease grant 9000 | cut -d' ' -f2)");
        var written = client.succeeds(contents);
        restartAs(next, member);
        assertEquals(written, client.succeeds(contents));
      }
    }
  }

  private static void restartAs(Program program, Member member) {
    member.kill();
    member.changeExecutable(program.executable());
    member.start();
    awaitReady(member);
    var running = shell().succeeds("readlink /proc/" + member.running().pid() + "/exe");
    assertEquals(program.equals(arm()), running.contains("qemu-aarch64"), running);
  }

  /** Emulated and without an AOT cache, a start can take longer than {@link Member#awaitReady} allows. */
  private static void awaitReady(Member member) {
    assertTrue(member.running().awaitReady(Duration.ofMinutes(10)), member::log);
  }

  private static void writeAtEach(Cluster cluster, String prefix) {
    var names = cluster.members().stream().map(Member::name).toList();
    for (var member : cluster.members()) {
      client(member).until("OK", "etcdctl put %s/%s %2$s".formatted(prefix, member.name()));
    }
    for (var member : cluster.members()) {
      client(member).until(String.join("\n", names), "etcdctl get --print-value-only --prefix " + prefix);
    }
    var hashes = cluster.members().stream()
        .map(member -> client(member).succeeds("etcdctl endpoint hashkv | cut -d, -f2")).distinct().toList();
    assertEquals(1, hashes.size(), hashes::toString);
  }

  private static Program arm() {
    return new Program("arm64", directory.resolve("etcd-arm64"), Map.of());
  }

  private static Shell client(Member member) {
    return shell().after(
        "export ETCDCTL_DIAL_TIMEOUT=2m ETCDCTL_COMMAND_TIMEOUT=2m ETCDCTL_ENDPOINTS=" + member.endpoint());
  }

  private static Shell shell() {
    return new Shell("this machine", List.of("env", "--chdir=" + directory), Map.of("KEELSON_JAVA_HOME", ""),
        Duration.ofMinutes(6));
  }
}
