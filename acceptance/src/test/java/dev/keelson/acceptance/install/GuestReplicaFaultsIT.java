package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * PostgreSQL on a replicated volume loses no acknowledged commit while two servers and a witness are killed, cut off,
 * paused and shut down. {@code -Dseed=N} chooses the order of the faults, the store's leader, and the faults during a
 * resynchronisation.
 */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class GuestReplicaFaultsIT {
  private static final String CLAIM = Postgres.CLAIM;
  private static final List<Fault> SUDDEN = List.of(Fault.KILL, Fault.CUT_OFF, Fault.PAUSE);

  private final Random random = new Random(Long.getLong("seed", 1));
  private WitnessedReplicaCluster cluster;
  private Postgres postgres;

  private enum Fault { KILL, CUT_OFF, PAUSE, SHUT_DOWN }

  private enum Victim { PRIMARY, SECONDARY, WITNESS }

  private record Episode(Fault fault, Victim victim) {}

  @BeforeAll
  void start() throws IOException {
    Site.assumePossible();
    cluster = new WitnessedReplicaCluster();
    cluster.start();
    postgres = new Postgres(cluster.site, cluster.kubectl,
        new Postgres.Settings("replicated", "256Mi", "10.0.0.1,10.0.0.2", 4));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(postgres).ifPresent(Postgres::close);
    Optional.ofNullable(cluster).ifPresent(ReplicaCluster::close);
  }

  @TestFactory
  @Order(1)
  Stream<DynamicTest> the_database_goes_on_without_a_machine() {
    var episodes = new ArrayList<>(List.of(new Episode(Fault.SHUT_DOWN, Victim.PRIMARY)));
    SUDDEN.forEach(fault -> Stream.of(Victim.values()).forEach(victim -> episodes.add(new Episode(fault, victim))));
    Collections.shuffle(episodes, random);
    return episodes.stream().map(episode -> DynamicTest.dynamicTest(episode.toString(), () -> play(episode)));
  }

  private void play(Episode episode) throws IOException {
    cluster.awaitHealthy();
    cluster.makeLeader(1 + random.nextInt(2));
    postgres.awaitCommit();
    int victim = switch (episode.victim) {
      case PRIMARY -> cluster.primary(CLAIM);
      case SECONDARY -> cluster.secondary(CLAIM);
      case WITNESS -> WitnessedReplicaCluster.WITNESS;
    };
    strike(episode.fault, victim);
    if (episode.victim != Victim.WITNESS) {
      awaitAlone(3 - victim);
    }
    postgres.assertHas(postgres.awaitCommit());
    heal(episode.fault, victim);
    cluster.assertEqualCopies(CLAIM);
  }

  @Test
  @Order(2)
  void a_fault_during_a_resynchronisation_loses_nothing() throws IOException {
    for (boolean hitsSource : List.of(false, true)) {
      cluster.awaitHealthy();
      int source = cluster.primary(CLAIM);
      strike(Fault.CUT_OFF, 3 - source);
      awaitAlone(source);
      cluster.site.machine(source).succeeds("dd if=/dev/urandom of=%s/%s/mnt/ballast bs=1M count=120 conv=fsync,notrunc"
          .formatted(VolumeCluster.VOLUMES, cluster.volume(CLAIM)));
      heal(Fault.CUT_OFF, 3 - source);
      cluster.site.machine(source).untilContains("SyncSource", "cat /proc/drbd");
      var fault = SUDDEN.get(random.nextInt(SUDDEN.size()));
      int victim = hitsSource ? source : 3 - source;
      strike(fault, victim);
      cluster.site.machine(3 - victim).untilContains("/Unknown ds:", "cat /proc/drbd");
      if (hitsSource) {
        cluster.kubectl.untilContains("Pending", "kubectl get --request-timeout=5s pod postgres-0");
        cluster.kubectl.refuses("is incomplete",
            OutsideServer.keelson("volumes promote --lose-writes " + CLAIM + " m" + (3 - source)));
      } else {
        postgres.awaitCommit();
      }
      assertEquals(List.of("m" + source), cluster.replicas(CLAIM).nodesForPods(), fault::toString);
      heal(fault, victim);
      cluster.assertEqualCopies(CLAIM);
      postgres.assertHas(postgres.awaitCommit());
    }
  }

  @Test
  @Order(3)
  void the_primary_goes_on_alone_only_when_the_store_responds() throws IOException {
    cluster.awaitHealthy();
    int primary = cluster.primary(CLAIM);
    var machine = cluster.site.machine(primary);
    var began = machine.succeeds("date +%s").strip();
    strike(Fault.PAUSE, WitnessedReplicaCluster.WITNESS);
    try {
      postgres.awaitCommit();
      strike(Fault.CUT_OFF, 3 - primary);
      machine.untilContains("DUnknown C s", "cat /proc/drbd");
      var acknowledged = postgres.acknowledged();
      // The agent fences the pod only long after it has first tried the store.
      machine.untilContains("has killed its fenced pods", "journalctl -u keelson-agent --since=@" + began);
      machine.succeeds("grep 'DUnknown C s' /proc/drbd");
      assertEquals(acknowledged, postgres.acknowledged());
    } finally {
      heal(Fault.PAUSE, WitnessedReplicaCluster.WITNESS);
    }
    awaitAlone(primary);
    postgres.assertHas(postgres.awaitCommit());
    heal(Fault.CUT_OFF, 3 - primary);
    cluster.assertEqualCopies(CLAIM);
  }

  private void awaitAlone(int guest) {
    cluster.await(CLAIM, "only m" + guest + " is current", now -> now.nodesForPods().equals(List.of("m" + guest)));
  }

  private void strike(Fault fault, int guest) {
    switch (fault) {
      case KILL -> cluster.site.cutPower(guest);
      case CUT_OFF -> cluster.setCutOff(guest, true);
      case PAUSE -> cluster.site.setPaused(guest, true);
      case SHUT_DOWN -> cluster.site.shutDown(guest);
    }
  }

  private void heal(Fault fault, int guest) {
    switch (fault) {
      case KILL, SHUT_DOWN -> cluster.site.boot(guest);
      case CUT_OFF -> cluster.setCutOff(guest, false);
      case PAUSE -> cluster.site.setPaused(guest, false);
    }
  }
}
