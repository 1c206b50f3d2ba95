package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdutl} on the data of a real etcd and on ours, with that etcd's own tools as witnesses. */
@Tag("store")
final class EtcdutlIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Deleted keys, some of them below what is compacted, and one that came again. */
  private static final String HISTORY = """
      for i in 1 2 3 4 5 6 7 8 9 10 11 12; do etcdctl put k$((i % 5)) v$i; done
      etcdctl del k3; etcdctl put k4 x; etcdctl compact 9; etcdctl put k3 again; etcdctl del k2
      """;

  @TempDir Path home;
  private final String client = "127.0.0.1:" + Ports.free();
  private final String peer = "http://127.0.0.1:" + Ports.free();
  private final List<ServerProcess> servers = new ArrayList<>();

  @AfterEach
  void end() {
    servers.stream().filter(ServerProcess::isAlive).forEach(ServerProcess::kill);
  }

  @Test
  void files_of_etcd_are_read_as_etcd_reads_them() throws Exception {
    var real = start(Program.reference(), "real");
    run(HISTORY + "etcdctl snapshot save s.db");
    var hashes = List.of(hash("etcdctl endpoint hashkv -w json"), hash("etcdctl endpoint hashkv --rev=12 -w json"));
    stop(real);
    for (var format : List.of("simple", "table", "json", "fields")) {
      var words = "etcdctl snapshot status s.db -w " + format;
      assertEquals(run(words), run("$OURS/" + words));
    }
    assertEquals("17", run("$OURS/etcdutl snapshot status s.db").split(", ", -1)[1]);
    assertEquals(hashes, List.of(hash("$OURS/etcdutl hashkv s.db -w json"),
        hash("$OURS/etcdutl hashkv real --rev=12 -w json")));
    run("$OURS/etcdutl defrag --data-dir real");
    stop(start(Program.reference(), "real"));
    assertEquals(hashes.getFirst(), hash("$OURS/etcdutl hashkv real -w json"));
  }

  @Test
  void a_restored_member_needs_no_flags_of_its_cluster_and_may_begin_later() throws Exception {
    var first = start(Program.underTest(), "first");
    run(HISTORY + "etcdctl snapshot save s.db");
    var keys = run("etcdctl get --prefix k");
    stop(first);
    run("$OURS/etcdutl snapshot restore s.db --data-dir=later --bump-revision=1000 --mark-compacted"
        + " --name=m7 --initial-cluster=m7=" + peer + " --initial-advertise-peer-urls=" + peer);
    run("$OURS/etcdutl migrate --data-dir later --target-version 3.6");
    assertTrue(run("$OURS/etcdutl snapshot status later/member/snap/db").endsWith(", 3.6.0\n"));
    run("$OURS/etcdutl migrate --data-dir later --target-version 3.5 --force");
    assertTrue(run("$OURS/etcdutl snapshot status later/member/snap/db").endsWith(", \n"));
    var later = start(Program.underTest(), "later");
    assertEquals(keys, run("etcdctl get --prefix k"));
    assertTrue(run("etcdctl get k -w json").contains("\"revision\":1017"));
    stop(later);
    run("$OURS/etcdutl defrag --data-dir later");
    assertTrue(run("$OURS/etcdutl hashkv later").endsWith(", 1017, 1017\n"));
    assertTrue(run("head -c 5000 s.db > cut; $OURS/etcdutl snapshot restore cut --data-dir=x 2>&1 || true")
        .contains("snapshot missing hash"));
  }

  @Test
  void a_store_that_never_had_keys_is_restored_with_its_users() throws Exception {
    var first = start(Program.ours(), "first");
    run("etcdctl user add root:pw; etcdctl auth enable; etcdctl --user=root:pw snapshot save s.db");
    stop(first);
    run("$OURS/etcdutl snapshot restore s.db --data-dir=later");
    start(Program.ours(), "later");
    assertTrue(run("etcdctl get k 2>&1 || true").contains("user name is empty"));
    assertEquals("OK\n", run("etcdctl --user=root:pw put k v"));
  }

  @Test
  void a_snapshot_has_the_revision_of_the_store_whatever_the_last_change_was() throws Exception {
    var first = start(Program.ours(), "first");
    for (var change : List.of("etcdctl lease grant 600", "etcdctl put a 1; etcdctl put b 2; etcdctl del b",
        "etcdctl compact 4 --physical", "etcdctl role add r",
        "curl -sf http://$ETCDCTL_ENDPOINTS/v2/keys/k -XPUT -d value=v",
        "l=$(etcdctl lease grant 600 | cut -d' ' -f2); etcdctl put --lease=$l c 3; etcdctl lease revoke $l")) {
      run(change);
      assertSnapshotHasRevisionOfStore();
    }
    stop(first);
    var log = run("$OURS/etcdutl snapshot restore s.db --data-dir=ours --bump-revision=100 --mark-compacted 2>&1");
    assertTrue(log.contains("added member\t{\"cluster-id\": \"cdf818194e3a8c32\", \"local-member-id\": \"0\","
        + " \"added-peer-id\": \"8e9e05c52164694d\", \"added-peer-peer-urls\": [\"http://localhost:2380\"]}"), log);
    var restored = start(Program.ours(), "ours");
    assertTrue(restored.log().contains("recovered/added member from store"), restored::tail);
    assertSnapshotHasRevisionOfStore();
    assertTrue(run("$OURS/etcdutl snapshot restore ours/member/snap/db --skip-hash-check --data-dir=x 2>&1 || true")
        .contains("has none of its later writes"));
    stop(restored);
    run("etcdctl snapshot restore s.db --data-dir=real");
    start(Program.reference(), "real");
    assertEquals("a\n1\n", run("etcdctl get --prefix ''"));
    assertEquals("106", revision("etcdctl get a -w json"));
  }

  @Test
  void a_backup_of_a_running_member_has_all_that_it_acknowledged() throws Exception {
    var first = start(Program.ours(), "first", "--wal-dir=log", "--snapshot-count=50");
    run("""
        keys=http://$ETCDCTL_ENDPOINTS/v2/keys
        while [ ! -e done ]; do curl -s "$keys/load/[1-200]" -XPUT -d value=v; done > /dev/null &
        trap 'touch done; wait' EXIT
        curl -s "$keys/before/[1-300]" -XPUT -d value=v > /dev/null; etcdctl put last yes
        ETCDCTL_API=2 $OURS/etcdctl backup --data-dir first --wal-dir log --backup-dir copy
        """);
    first.kill();
    for (var command : List.of("hashkv first", "backup --data-dir first --backup-dir none")) {
      assertTrue(run("$OURS/etcdutl " + command + " 2>&1 || true").contains("--wal-dir"), command);
    }
    assertTrue(run("$OURS/etcdutl hashkv first --wal-dir log").endsWith(", 2, -1\n"));
    start(Program.ours(), "copy", "--force-new-cluster");
    assertEquals("last\nyes\n", run("etcdctl get last"));
    assertEquals("300\n", run("curl -s http://$ETCDCTL_ENDPOINTS/v2/keys/before | grep -o /before/ | wc -l"));
  }

  @Test
  void v2_keys_are_migrated_as_etcd_migrates_them() throws Exception {
    var results = new ArrayList<String>();
    for (var program : List.of(Program.reference(), Program.ours())) {
      var etcdctl = program.isReference() ? "etcdctl" : "$OURS/etcdctl";
      var directory = program.isReference() ? "real" : "ours";
      var server = start(program, directory, "--enable-v2");
      run("""
          for key in a dir/b a _hidden 'short?ttl=6000' dir/deeper/c; do
            curl -sf "http://$ETCDCTL_ENDPOINTS/v2/keys/$key" -XPUT -d value="$key"
          done
          """);
      if (program.isReference()) {
        stop(server);
        run("cp -r real imported");
        var importing = start(Program.ours(), "imported");
        assertTrue(importing.log().contains("has v2 keys, which are not imported"), importing::tail);
        stop(importing);
      } else {
        server.kill();
      }
      var printed = run(etcdctl + " migrate --no-ttl --wal-dir '' --data-dir " + directory + " | grep -v '^{'");
      server = start(program, directory);
      results.add(printed + run("etcdctl put new 1; etcdctl get --prefix '' -w fields | grep -v 'ID\\|Term'"));
      stop(server);
    }
    assertTrue(results.getFirst().contains("/dir/deeper/c"), results::getFirst);
    assertEquals(results.getFirst(), results.getLast());
    assertTrue(run("$OURS/etcdctl migrate --data-dir ours 2>&1 || true").contains("has v3 keys"));
  }

  @Test
  void a_transformer_chooses_the_migrated_keys() throws Exception {
    var server = start(Program.ours(), "ours");
    run("curl -sf http://$ETCDCTL_ENDPOINTS/v2/keys/a -XPUT -d value=1");
    stop(server);
    assertTrue(run("$OURS/etcdctl migrate --data-dir ours --transformer cat 2>&1 || true")
        .contains("nothing was migrated"));
    // The message has the key x, the revisions 9, the version 1 and the value y.
    assertEquals("finished transforming keys\n", run("""
        cat > transformer <<'END'
        #!/bin/bash
        cat > nodes
        printf '\\x0c\\0\\0\\0\\0\\0\\0\\0\\x0a\\x01x\\x10\\x09\\x18\\x09\\x20\\x01\\x2a\\x01y'
        END
        chmod +x transformer
        $OURS/etcdctl migrate --data-dir ours --transformer ./transformer
        """));
    assertEquals("{'key':'/','dir':true}{'key':'/a','value':'1','modifiedIndex':4,'createdIndex':4}",
        run("cat nodes").replace('"', '\''));
    start(Program.ours(), "ours");
    assertEquals("x\ny\n", run("etcdctl get --prefix ''"));
    assertEquals("9", revision("etcdctl get x -w json"));
  }

  private void assertSnapshotHasRevisionOfStore() throws IOException, InterruptedException {
    assertEquals(revision("etcdctl get a -w json"),
        revision("etcdctl snapshot save s.db > /dev/null 2>&1; etcdctl snapshot status s.db -w json"));
  }

  private String revision(String script) throws IOException, InterruptedException {
    return run(script).replaceAll("(?s).*\"revision\":(\\d+).*", "$1");
  }

  private ServerProcess start(Program program, String directory, String... flags) {
    var url = "http://" + client;
    var words = new ArrayList<>(List.of(program.executable().toString(), "--data-dir=" + directory,
        "--listen-client-urls=" + url, "--advertise-client-urls=" + url, "--listen-peer-urls=" + peer));
    words.addAll(List.of(flags));
    var server = ServerProcess.start(words, Map.of(), home);
    servers.add(server);
    assertTrue(server.awaitReady(LIMIT), server::tail);
    return server;
  }

  private static void stop(ServerProcess server) {
    server.askToStop();
    server.awaitExit(LIMIT);
  }

  private String hash(String script) throws IOException, InterruptedException {
    return run(script).replaceAll("(?s).*\"hash\":(\\d+).*", "$1");
  }

  /** {@code etcdctl} is Debian's, {@code $OURS} the directory of our programs. */
  private String run(String script) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("bash", "-ec", script).directory(home.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(Map.of("ETCDCTL_API", "3", "ETCDCTL_ENDPOINTS", client,
        "ETCDCTL_DIAL_TIMEOUT", "60s", "ETCDCTL_COMMAND_TIMEOUT", "60s",
        "OURS", String.valueOf(Program.ours().executable().getParent())));
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), () -> script + "\n" + output);
    return output;
  }
}
