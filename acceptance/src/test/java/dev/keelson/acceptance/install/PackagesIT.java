package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.OutOfTime;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.ServerProcess;
import dev.keelson.base.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What the packages contain, and that their programs run when they are only unpacked. Installs nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("install")
final class PackagesIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final long BYTES_MAX = 120_000_000;
  private static final long STORE_BYTES_MAX = 100_000_000;
  private static final String NOTICE = "is not used because";

  private Path work = Path.of("");

  @BeforeAll
  void unpack(@TempDir Path directory) {
    work = directory;
    shell("""
        mkdir 'the tree' && tar xf "$TAR" -C 'the tree' --strip-components=1
        ln -s "$PWD/the tree/bin/etcdctl" linked-etcdctl
        dpkg-deb --raw-extract "$DEB" deb
        mkdir store && tar xf "$STORE_TAR" -C store --strip-components=1
        dpkg-deb --raw-extract "$STORE_DEB" store-deb
        """);
  }

  @Test
  void names_have_the_version_of_the_pom_and_sizes_are_within_the_limit() throws IOException {
    var pom = Files.readString(Packages.deb().resolve("../../../../pom.xml").normalize());
    var version = pom.replaceFirst("(?s).*<revision>(.*?)</revision>.*", "$1").replace("-SNAPSHOT", "~SNAPSHOT");
    var name = "keelson_" + version + "_" + Product.architecture();
    assertEquals(name + ".deb", Packages.deb().getFileName().toString());
    assertEquals(name + ".tar.gz", Packages.tar().getFileName().toString());
    assertEquals("keelson\n" + version + "\n" + Product.architecture(),
        shell("for field in Package Version Architecture; do dpkg-deb --field \"$DEB\" $field; done"));
    assertTrue(shell("deb/usr/bin/keelson --version").startsWith("keelson " + version + ","));
    shell("dpkg --compare-versions %s le %s".formatted(version, version.replace("~SNAPSHOT", "")));
    assertTrue(Files.size(Packages.deb()) <= BYTES_MAX && Files.size(Packages.tar()) <= BYTES_MAX);
  }

  @Test
  void the_deb_depends_on_what_a_node_needs_and_on_no_java() {
    var depends = shell("dpkg-deb --field \"$DEB\" Depends");
    var first = List.of(depends.replaceAll(" [(|][^,]*", "").split(", ", -1));
    assertTrue(first.containsAll(
        List.of("containerd", "runc", "containernetworking-plugins", "nftables", "conntrack", "iproute2")), depends);
    assertFalse(depends.matches(".*(jre|jdk|java).*"), depends);
    assertTrue(shell("dpkg-deb --field \"$DEB\" Recommends").startsWith("kubectl"));
  }

  @Test
  void the_deb_has_no_path_of_debians_etcd_no_cache_and_only_files_of_root() {
    assertEquals("", shell("""
        dpkg -L etcd-server etcd-client >theirs
        grep -qx /usr/bin/etcd theirs
        while read -r path; do
          for ours in "deb$path" "deb/usr$path"; do
            if [ -n "$path" ] && { [ -f "$ours" ] || [ -L "$ours" ]; }; then echo "$path"; fi
          done
        done <theirs
        find deb 'the tree' -name '*.aot*' -o -name cacerts -o -xtype l -o ! -type l ! -perm -444
        dpkg-deb --contents "$DEB" | awk '$2 != "root/root"'
        cd deb && md5sum --quiet --check DEBIAN/md5sums
        for script in postinst prerm postrm; do sh -n DEBIAN/$script; done
        """));
  }

  @Test
  void the_deb_of_the_store_needs_nothing_of_a_node_and_gives_way_to_the_full_one() throws IOException {
    assertEquals("libc6, libgcc-s1, libstdc++6, passwd, ca-certificates",
        shell("dpkg-deb --field \"$STORE_DEB\" Depends").replaceAll(" \\([^)]*\\)|, zlib1g", ""));
    assertEquals("Package: keelson-etcd\nVersion: " + Packages.version() + "\nConflicts: keelson",
        shell("dpkg-deb --field \"$STORE_DEB\" Package Version Conflicts Replaces"));
    assertEquals("Conflicts: keelson-etcd\nReplaces: keelson-etcd",
        shell("dpkg-deb --field \"$DEB\" Conflicts Replaces"));
    for (var file : List.of(Packages.storeDeb(Packages.HOST), Packages.storeTar(Packages.HOST))) {
      assertTrue(Files.size(file) <= STORE_BYTES_MAX, file + " has " + Files.size(file) + " bytes");
    }
  }

  @Test
  void the_package_of_the_store_has_its_commands_units_and_pages_and_no_kubernetes() {
    assertEquals("""
        keelson-etcd keelson-etcdctl keelson-etcdutl
        keelson-aot.service keelson-etcd.service multi-user.target.wants
        keelson-etcd.1.gz keelson-etcdctl.1.gz keelson-etcdutl.1.gz
        THIRD-PARTY-NOTICES changelog.gz copyright""", shell("""
        cd store-deb
        for path in bin lib/systemd/system share/man/man1 share/doc/keelson-etcd; do ls usr/$path | xargs; done
        md5sum --quiet --check DEBIAN/md5sums
        for file in DEBIAN/conffiles etc/default/keelson-etcd usr/lib/systemd/system/keelson-etcd.service; do
          cmp $file ../deb/$file
        done
        find . ../store -xtype l -o ! -type l ! -perm -444 -o -name 'upgrade*' -o -name pause.tar -o -name '*guard' \\
          -o -name 'keelson-agent*' -o -name 'keelson-apiserver*' -o -name 'keelson-model*'
        ls usr/lib/keelson/lib | grep '[.]jar$' | grep -v ^keelson- | while read -r jar; do
          grep -qF $jar usr/share/doc/keelson-etcd/THIRD-PARTY-NOTICES || echo $jar
        done
        """));
  }

  @Test
  void each_unit_runs_a_program_of_the_package() {
    assertEquals("keelson-agent.service keelson-aot.service keelson-etcd.service keelson-server.service", shell("""
        cd deb/usr/lib/systemd/system
        for unit in *.service; do
          test -x "../../../..$(sed -n 's/^ExecStart=-\\?\\([^ ]*\\).*/\\1/p' $unit)"
        done
        echo *.service
        """));
  }

  @Test
  void man_pages_and_completions_know_the_commands_and_their_flags() {
    assertTrue(shell("zcat deb/usr/share/man/man1/keelson-server.1.gz").contains("\\-\\-secure\\-port"));
    assertTrue(shell("zcat deb/usr/share/man/man1/keelson-etcd.1.gz").contains("\\-\\-initial\\-cluster"));
    assertEquals("server\n--secure-port", shell("""
        set +e
        source deb/usr/share/bash-completion/completions/keelson
        for COMP_LINE in 'keelson serv' 'keelson server --secure-p'; do
          COMP_WORDS=($COMP_LINE) && COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
          _complete_keelson 2>/dev/null # compopt complains outside a terminal
          echo "${COMPREPLY[@]}"
        done
        """));
    assertTrue(shell("cat deb/usr/share/zsh/vendor-completions/_keelson").contains("'--secure-port=["));
  }

  @Test
  void the_notices_name_every_library_and_have_the_licenses() {
    assertEquals("", shell("""
        notices=$PWD/deb/usr/share/doc/keelson/THIRD-PARTY-NOTICES
        cd deb/usr/lib/keelson
        for text in $(ls lib/*.jar | grep -v lib/keelson-) 'Apache License' 'CLASSPATH" EXCEPTION' 'LESSER GENERAL'; do
          grep -qF "$text" "$notices" || echo "$text"
        done
        """));
  }

  @Test
  void the_list_of_components_has_every_jar_the_libraries_of_the_console_and_java() throws IOException {
    var bill = new ObjectMapper().readTree(Packages.billOfMaterials().toFile());
    assertEquals("CycloneDX", bill.path("bomFormat").asText());
    assertEquals(Packages.version(), Product.packageVersion(bill.at("/metadata/component/version").asText()));
    var listed = bill.path("components").valueStream()
        .map(component -> component.path("name").asText() + "-" + component.path("version").asText()).toList();
    // Three of BouncyCastle's jars are packed as one, and keelson-dist is the subject of the list.
    var jars = shell("cd 'the tree/lib' && ls *.jar | sed '/^keelson-dist/d; s/^bouncycastle/bcprov-jdk18on/'");
    assertEquals(List.of(), jars.lines().filter(jar -> listed.stream().noneMatch(jar::startsWith)).toList());
    assertTrue(listed.contains("OpenJDK-" + Runtime.version()), listed.toString());
    var urls = String.join(" ", bill.path("components").findValuesAsText("purl"));
    for (var url : List.of("pkg:npm/%40xterm/xterm@", "pkg:npm/preact@", "pkg:maven/info.picocli/picocli@")) {
      assertTrue(urls.contains(url), url);
    }
    assertFalse(urls.contains("junit") || urls.contains("eslint"), urls);
  }

  @Test
  void checksums_cover_the_packages_and_reveal_a_changed_one() {
    var output = shell("""
        mkdir sums && cp "$DEB" "$TAR" "$STORE_DEB" "$STORE_TAR" sums
        "${DEB%/*}/../../scripts/checksums.sh" sums >/dev/null
        cd sums && echo >>"${TAR##*/}"
        ! sha256sum --check SHA256SUMS 2>/dev/null
        """);
    assertEquals("%s: OK\n%s: OK\n%s: OK\n%s: FAILED".formatted(Packages.storeDeb(Packages.HOST).getFileName(),
        Packages.storeTar(Packages.HOST).getFileName(), Packages.deb().getFileName(), Packages.tar().getFileName()),
        output);
  }

  @Test
  void checksums_are_signed_only_with_a_key() {
    assertEquals("Verified OK\nSHA256SUMS\nkeelson.deb", shell("""
        mkdir signed && echo content >signed/keelson.deb && script=${DEB%/*}/../../scripts/checksums.sh
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out release.key
        openssl pkey -in release.key -pubout -out upgrade-key.pem
        KEELSON_SIGNING_KEY=release.key "$script" signed >/dev/null
        openssl dgst -sha256 -verify upgrade-key.pem -signature signed/SHA256SUMS.sig signed/SHA256SUMS
        if KEELSON_SIGNING_KEY=upgrade-key.pem "$script" signed &>/dev/null; then echo "signed with a public key"; fi
        LC_ALL=C ls signed
        """));
  }

  /** A missing module would show only when the class that needs it is first used. */
  @Test
  void the_runtime_has_every_module_that_our_classes_use() {
    assertEquals("", shell("""
        "$JDK/bin/jdeps" -J-XX:TieredStopAtLevel=1 -summary 'the tree'/lib/keelson-*.jar |
          sed -n 's/.* -> \\(\\(java\\|jdk\\)\\..*\\)/\\1/p' | sort -u >used
        grep -qx java.base used
        'the tree/runtime/bin/java' --list-modules | sed 's/@.*//' | sort | comm -23 used -
        """));
  }

  @Test
  void a_server_runs_on_the_bundled_runtime() throws IOException {
    int port = Ports.free();
    var server = start("the tree", plain(Ports.free()), "keelson", "server", "--bind-address=127.0.0.1",
        "--secure-port=" + port, "--cert-dir=" + work.resolve("pki"));
    try {
      assertEquals(work.resolve("the tree/runtime/bin/java").toRealPath(),
          Path.of("/proc/" + server.pid() + "/exe").toRealPath());
      assertTrue(shell("curl -sS --cacert pki/ca.crt https://127.0.0.1:" + port + "/version").contains("gitVersion"));
    } finally {
      server.kill();
    }
  }

  @Test
  void the_runtime_trusts_the_certificate_authorities_of_the_machine() {
    int port = Ports.free();
    shell("""
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd \\
          -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt
        """);
    var url = "https://127.0.0.1:" + port;
    var etcd = start("the tree", url, "etcd", "--cert-file=tls.crt", "--key-file=tls.key");
    try {
      var list = "./linked-etcdctl member list --endpoints=" + url;
      assertTrue(shell("SSL_CERT_FILE=tls.crt " + list + " --command-timeout=60s --dial-timeout=60s").contains(url));
      assertFalse(shell("! " + list + " --command-timeout=2s").contains(", started, "));
    } finally {
      etcd.kill();
    }
  }

  @Test
  void etcd_and_its_tools_run_from_any_directory() {
    int port = Ports.free();
    var etcd = start("the tree", plain(port), "etcd");
    try {
      assertEquals("OK\nblue\nblue\n1", shell("""
          export ETCDCTL_ENDPOINTS=127.0.0.1:%d ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
          ./linked-etcdctl put sky blue
          (cd / && "$OLDPWD/linked-etcdctl" get sky --print-value-only)
          KEELSON_QUICK=no ./linked-etcdctl get sky --print-value-only
          ./linked-etcdctl snapshot save snapshot >/dev/null 2>&1
          deb/usr/bin/keelson-etcdutl snapshot status snapshot -w json | grep -c '"revision":2'
          """.formatted(port)));
      assertEquals(1, count(etcd.log(), "it does not exist yet"), etcd::tail);
    } finally {
      etcd.kill();
    }
  }

  @Test
  void the_programs_of_the_store_run_from_its_package() {
    int port = Ports.free();
    var etcd = start("store", plain(port), "etcd", "--console");
    try {
      assertEquals("OK\nblue\n1", shell("""
          export ETCDCTL_ENDPOINTS=127.0.0.1:%d ETCDCTL_COMMAND_TIMEOUT=60s ETCDCTL_DIAL_TIMEOUT=60s
          store-deb/usr/bin/keelson-etcdctl put sky blue
          KEELSON_QUICK=no store/bin/etcdctl get sky --print-value-only
          store/bin/etcdctl snapshot save store.db >/dev/null 2>&1
          store-deb/usr/bin/keelson-etcdutl snapshot status store.db -w json | grep -c '"revision":2'
          for path in ui metrics v2/keys; do curl -fsSL -o /dev/null http://$ETCDCTL_ENDPOINTS/$path; done
          """.formatted(port)));
    } finally {
      etcd.kill();
    }
  }

  @Test
  void a_cache_is_portable_and_is_used_while_the_jars_have_the_same_content() {
    var regions = shell("""
        cp -r 'the tree' trained
        KEELSON_AOT_TRAINING=$PWD/trained/lib/etcd.aot trained/bin/etcd --version >/dev/null
        cp -r trained copy && rm -r trained
        export KEELSON_JAVA_OPTS='-XX:AOTMode=on -XX:+AOTAdapterCaching -Xlog:aot=info' # maps the code, if there is any
        copy/bin/etcd --version | grep 'Mapped static'
        """);
    assertFalse(regions.contains("(Code)"), regions);
    assertEquals(0, count(logOfAStart(), "AOT"));

    shell("""
        jar=$(echo copy/lib/jsr305-*.jar)
        cp -p $jar saved.jar && cp copy/lib/jspecify-*.jar $jar && touch -r saved.jar $jar
        """);
    var outdated = logOfAStart();
    assertEquals(1, count(outdated, "AOT"), outdated);
    assertEquals(1, count(outdated, NOTICE + " it was made for other jars"), outdated);

    shell("cp saved.jar copy/lib/jsr305-*.jar && truncate --size=1M copy/lib/etcd.aot");
    var damaged = logOfAStart();
    assertEquals(1, count(damaged, "AOT"), damaged);
    assertEquals(1, count(damaged, NOTICE + " Java rejected it"), damaged);
  }

  @Test
  void tokens_of_server_and_join_are_not_in_the_arguments_of_java() {
    var token = "abcdef.0123456789abcdef.key@https://10.0.0.1:6443";
    assertEquals("server --name=a / %s\njoin --as server / %1$s\njoin mistake /".formatted(token), shell("""
        mkdir -p fake/bin && echo 'JAVA_VERSION="25"' >fake/release
        cat >fake/bin/java <<'END'
        #!/bin/sh
        echo "$* / ${KEELSON_JOIN:-}" | sed 's/.*dist.Main //'
        END
        chmod +x fake/bin/java
        export KEELSON_JAVA_HOME=$PWD/fake
        deb/usr/bin/keelson server --join=%s --name=a
        deb/usr/bin/keelson join --as server %1$s
        deb/usr/bin/keelson join mistake
        """.formatted(token)));
  }

  private String logOfAStart() {
    var etcd = start("copy", plain(Ports.free()), "etcd");
    etcd.kill();
    return etcd.log();
  }

  private static long count(String log, String text) {
    return log.lines().filter(line -> line.contains(text)).count();
  }

  private static String plain(int port) {
    return "http://127.0.0.1:" + port;
  }

  private ServerProcess start(String tree, String client, String program, String... arguments) {
    int peerPort = Ports.free();
    var peer = plain(peerPort);
    var command = new ArrayList<>(List.of("env", "-i", "PATH=/usr/bin:/bin",
        "KEELSON_JAVA_OPTS=-XX:TieredStopAtLevel=1", work.resolve(tree + "/bin/" + program).toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--name=m", "--data-dir=data-" + peerPort, "--initial-cluster=m=" + peer,
        "--listen-client-urls=" + client, "--advertise-client-urls=" + client, "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer));
    var server = ServerProcess.start(command, Map.of(), work);
    if (!server.awaitReady(LIMIT)) {
      boolean slow = server.isAlive();
      server.kill();
      var message = program + " did not become ready:\n" + server.tail();
      throw slow ? new OutOfTime(message) : new AssertionError(message);
    }
    return server;
  }

  /** Runs a script that must succeed, without the variables that name the test's Java. */
  private String shell(String script) {
    var process = ServerProcess.start(List.of("env", "-i", "PATH=/usr/bin:/bin", "DEB=" + Packages.deb(),
        "TAR=" + Packages.tar(), "STORE_DEB=" + Packages.storeDeb(Packages.HOST),
        "STORE_TAR=" + Packages.storeTar(Packages.HOST),
        "JDK=" + System.getProperty("java.home"), "bash", "-e", "-c", script), Map.of(), work);
    assertEquals(0, process.awaitExit(LIMIT), () -> script + "\n" + process.tail());
    return process.log().strip();
  }
}
