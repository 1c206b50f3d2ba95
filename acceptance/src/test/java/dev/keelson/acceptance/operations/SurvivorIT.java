package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All members are killed, and one starts alone: it has everything that it had, or refuses and says why. */
@Tag("store")
final class SurvivorIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String REASON = "--force-new-cluster";
  private static final String READ = "curl -s $URL/v3/kv/range -d '{\"key\":\"YQ==\",\"serializable\":true}'";
  private static final String READ_V2 = "curl -s $URL/v2/keys/b";
  private static final String HEALTH = "curl -s \"$URL/health?serializable=true\"";
  private static final String SNAPSHOT = "etcdctl snapshot save s.db && etcdctl snapshot status s.db -w json";
  private static final String HASH = "$OURS/etcdutl hashkv $DATA -w json";

  @Test
  void a_survivor_serves_what_it_had_after_a_kill_and_refuses_after_a_power_cut() throws Exception {
    try (Cluster cluster = Cluster.start(Program.ours(), 2)) {
      Member survivor = cluster.member(1);
      run(cluster, survivor,
          "etcdctl put a 1; etcdctl put gone 1; etcdctl del gone; curl -s $URL/v2/keys/b -XPUT -d value=2");
      cluster.members().forEach(Member::kill);
      startAlone(cluster, survivor);
      expect(cluster, survivor, READ, "\"value\":\"MQ==\"");
      expect(cluster, survivor, READ_V2, "\"value\":\"2\"");
      expect(cluster, survivor, HEALTH, "\"health\":\"true\"");
      expect(cluster, survivor, SNAPSHOT, "\"revision\":4,");
      survivor.kill();
      expect(cluster, survivor, HASH, "\"hashRevision\":4,");

      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      run(cluster, survivor, "etcdctl put a 3");
      cluster.members().forEach(Member::kill);
      Files.write(survivor.dataDirectory().resolve("member/applied"), new byte[32]); // as a power cut may
      expect(cluster, survivor, HASH, REASON);
      startAlone(cluster, survivor);
      for (String command : List.of(READ, READ_V2, HEALTH, SNAPSHOT, "curl -s $URL/livez",
          "curl -s $URL/v3/maintenance/hash -d {}", "curl -s $URL/v3/lease/leases -d {}",
          "curl -s -m 60 $URL/v3/watch -d '{\"create_request\":{\"key\":\"YQ==\"}}'",
          "etcdctl endpoint status -w json")) {
        expect(cluster, survivor, command, REASON);
      }
      cluster.members().stream().filter(member -> !member.isAlive()).forEach(Member::start);
      survivor.awaitReady();
      assertEquals("3\n", run(cluster, survivor, "etcdctl get a --consistency=s --print-value-only"));
    }
  }

  private static void startAlone(Cluster cluster, Member member) {
    member.start();
    Await.until("the member listens", LIMIT, member::log,
        () -> run(cluster, member, "curl -s $URL/version").contains("etcdserver"));
  }

  private static void expect(Cluster cluster, Member member, String script, String part) throws Exception {
    String output = run(cluster, member, script);
    assertTrue(output.contains(part), () -> script + "\n" + output);
  }

  /** {@code etcdctl} is Debian's. */
  private static String run(Cluster cluster, Member member, String script) throws Exception {
    return Bash.run(script, cluster.home(), Map.of("ETCDCTL_API", "3", "URL", member.endpoint(),
        "DATA", member.dataDirectory().toString(), "OURS", String.valueOf(Program.ours().executable().getParent()),
        "ETCDCTL_DIAL_TIMEOUT", "60s", "ETCDCTL_COMMAND_TIMEOUT", "60s", "ETCDCTL_ENDPOINTS", member.endpoint()));
  }
}
