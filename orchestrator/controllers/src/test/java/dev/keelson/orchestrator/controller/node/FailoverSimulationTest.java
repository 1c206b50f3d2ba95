package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.seeds.Seeds;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * After each step, the simulation checks that no fenced pod runs twice, that no lease is revoked early, that no machine
 * counts as dead while it answers, and that one which nobody reaches soon does. These tests add that pods do run.
 */
final class FailoverSimulationTest {
  private static final long FAULTS_MILLIS = 600_000;

  @Seeds(30)
  void after_any_faults_all_pods_run_and_survive_the_loss_of_the_leader(long seed) {
    var world = new FailoverSimulation(seed, PlantedBug.NONE);
    world.runStorm(FAULTS_MILLIS);
    world.run(30_000);
    assertAllRun(world);
    world.machines.forEach(each -> assertFalse(FencedNodes.isFenced(world.objects.get(Node.TYPE, each.name))));

    var victim = world.hosts("db-0").getFirst();
    world.elect(victim);
    victim.powerOff(Long.MAX_VALUE);
    world.run(5_000);
    assertTrue(world.term().loss(victim.name).isPresent());
    world.run(40_000);
    assertAllRun(world);
  }

  /** The seeds begin with each fault in turn. */
  @Seeds(60)
  void an_episode_keeps_the_rules_of_progress(long seed) {
    var faults = SimulatedFault.OF_EPISODES;
    new SimulatedEpisode(seed, PlantedBug.NONE).play(faults.get(Math.floorMod(seed, faults.size())));
  }

  @Seeds(5)
  void an_agent_restart_and_a_change_of_leader_stop_nothing(long seed) {
    var world = started(seed);
    var host = world.hosts("db-0").getFirst();
    world.elect(host);
    host.restartAgent();
    host.pause(world.now() + 18_000);
    for (int step = 0; step < 240; step++) {
      world.run(1);
      assertEquals(List.of(host), world.hosts("db-0"));
    }
  }

  @Seeds(5)
  void pods_stop_without_a_majority_and_start_again_with_it(long seed) {
    var world = started(seed);
    var uid = world.objects.get(Pod.TYPE, "db-0").uid();
    world.loseMajority(world.now() + 300_000);
    world.run(300_000);
    assertEquals(List.of(), world.hosts("db-0"));
    world.elect(world.leader());
    world.run(10_000);
    assertAllRun(world);
    assertEquals(uid, world.objects.get(Pod.TYPE, "db-0").uid());
  }

  @ParameterizedTest
  @CsvSource({
      "GUARD_PAUSES_WITH_AGENT, runs twice",
      "LEASE_COUNTS_FROM_RESPONSE, runs twice",
      "AGENT_TRUSTS_CACHE, runs twice",
      "DELETION_IGNORES_VERSION, runs twice",
      "REVOCATION_IGNORES_VERSION, is revoked early",
      "PEERS_CONFIRM_WITHOUT_PROBING, although it answers",
      "INQUIRY_ENDS_AT_SIGN_OF_LIFE, although nobody reaches it"})
  void a_planted_bug_is_found_in_a_storm(PlantedBug bug, String violation) {
    var found = assertThrows(IllegalStateException.class, () -> LongStream.range(0, 300)
        .forEach(seed -> new FailoverSimulation(seed, bug).runStorm(FAULTS_MILLIS)));
    assertTrue(found.toString().endsWith(violation), found::toString);
  }

  @ParameterizedTest
  @CsvSource({
      "PODS_ISOLATED, EVICTION_IS_FORCED, runs twice",
      "PODS_DEAF, PEERS_ARE_NOT_REPORTED, is not replaced in time",
      "PODS_ISOLATED, PEER_STAYS_UNREACHABLE, has not recovered",
      "PODS_ISOLATED, PEER_STAYS_UNREACHABLE, is stopped without need",
      "PODS_PARTITIONED_FROM_PEER, PEER_STAYS_UNREACHABLE, loses a replica without a fault",
      "PODS_ISOLATED, RECOVERY_IS_NOT_RECORDED, have not spread again",
      "SHUTDOWN, SHUTDOWN_IS_NOT_ANNOUNCED, is not replaced in time",
      "SHUTDOWN, HANDOVER_DOES_NOT_WAIT, runs twice",
      "POWER_CUT, POD_IS_READY_TOO_SOON, loses a replica without a fault",
      "ROLLOUT, POD_IS_READY_TOO_SOON, loses a replica without a fault",
      "DRAIN, AGENT_REMOVES_RUNNING_POD, runs twice",
      "FULL_OR_DAMAGED_DISK, STOPPED_SERVER_STAYS_LEADER, is not replaced in time",
      "RESTART_OF_SERVERS, STOPPED_SERVER_STAYS_LEADER, is not replaced in time"})
  void a_planted_bug_is_found_in_an_episode(SimulatedFault fault, PlantedBug bug, String violation) {
    assertTrue(LongStream.range(0, 300).anyMatch(seed -> {
      try {
        new SimulatedEpisode(seed, bug).play(fault);
        return false;
      } catch (IllegalStateException found) {
        return found.toString().endsWith(violation);
      }
    }));
  }

  private static FailoverSimulation started(long seed) {
    var world = new FailoverSimulation(seed, PlantedBug.NONE);
    world.run(10_000);
    assertAllRun(world);
    return world;
  }

  private static void assertAllRun(FailoverSimulation world) {
    SimulatedWorkloads.FENCED.forEach(pod -> assertEquals(1, world.hosts(pod).size(), pod));
  }
}
