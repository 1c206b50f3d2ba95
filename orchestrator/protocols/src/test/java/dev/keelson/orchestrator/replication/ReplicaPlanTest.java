package dev.keelson.orchestrator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.replication.DrbdState.Connection;
import dev.keelson.orchestrator.replication.DrbdState.Disk;
import dev.keelson.orchestrator.replication.LocalCopy.Stored;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replica.Endpoint;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The steps that the simulation does not reach: failing disks, restores, forced promotions and deletion. */
final class ReplicaPlanTest {
  private static final Endpoint A = new Endpoint("a".repeat(88), "10.0.0.1", Endpoint.PORT_MIN);
  private static final Endpoint B = new Endpoint("b".repeat(88), "10.0.0.2", Endpoint.PORT_MIN);
  private static final Replicas REDUNDANT = Replicas.blank("a", "b", 8).with(Replica.requested("a").with(A, 8))
      .with(Replica.requested("b").with(B, 8)).redundant().with(new Replicas.Size(8, 8));
  private static final Replicas ONLY_A = REDUNDANT.alone("a", Instant.EPOCH);
  private static final Replicas ONLY_B = REDUNDANT.alone("b", Instant.EPOCH);
  private static final Stored COPY = new Stored(true, A, 8, true, false);
  private static final Stored COPY_WITH_OWN_WRITES = new Stored(true, A, 8, true, true);

  private static Step stepOfA(Replicas replicas, Stored stored, Circumstance... circumstances) {
    return new ReplicaPlan("a", replicas, new LocalCopy(stored, Optional.empty()), Set.of(circumstances), Instant.EPOCH)
        .next();
  }

  private static Step stepOfA(Replicas replicas, DrbdState state, Circumstance... circumstances) {
    var local = new LocalCopy(COPY, Optional.of(new LocalCopy.Device(A, B, state, state.isPrimary())));
    return new ReplicaPlan("a", replicas, local, Set.of(circumstances), Instant.EPOCH).next();
  }

  @Test
  void a_failed_disk_is_recorded_before_the_device_that_shows_it_goes() {
    var failed = new DrbdState(true, Disk.DISKLESS, Connection.CONNECTED, false, Disk.UP_TO_DATE, false);
    assertEquals(Step.of(ONLY_B), stepOfA(REDUNDANT, failed, Circumstance.USED));
    assertEquals(Step.of(Action.CUT_OFF), stepOfA(ONLY_B, failed, Circumstance.USED));
    assertEquals(Step.of(Action.UNMOUNT), stepOfA(ONLY_B, failed));
  }

  @Test
  void a_copy_that_cannot_be_attached_or_is_missing_yields_only_to_a_current_one() {
    assertEquals(Step.of(ONLY_B), stepOfA(REDUNDANT, COPY, Circumstance.CANNOT_ATTACH));
    assertEquals(Step.of(Action.ATTACH), stepOfA(ONLY_A, COPY, Circumstance.CANNOT_ATTACH));
    assertEquals(Step.of(ONLY_B.with(Replica.requested("a"))), stepOfA(REDUNDANT, Stored.ABSENT));
    assertTrue(stepOfA(ONLY_A, Stored.ABSENT).isIdle());
    assertTrue(stepOfA(ONLY_A, Stored.ABSENT).problem().contains("the only current copy is missing"));
  }

  @Test
  void pods_wait_for_a_copy_that_cannot_be_attached_only_if_it_is_the_current_one() {
    assertEquals(Step.of(Action.TURN_AWAY), stepOfA(ONLY_B, COPY, Circumstance.CANNOT_ATTACH, Circumstance.WANTED));
    assertEquals(Step.of(Action.ATTACH), stepOfA(ONLY_A, COPY, Circumstance.CANNOT_ATTACH, Circumstance.WANTED));
    assertEquals(Step.of(Action.ATTACH), stepOfA(ONLY_B, COPY, Circumstance.WANTED));
  }

  @Test
  void writes_that_only_this_copy_has_are_never_overwritten() {
    assertEquals(Step.of(Action.ATTACH), stepOfA(ONLY_B, COPY));
    assertEquals(Step.of(Action.SET_ASIDE), stepOfA(ONLY_B, COPY_WITH_OWN_WRITES));
  }

  @Test
  void a_retired_copy_is_deleted_only_when_the_volume_is_redundant_again() {
    var replaced = ONLY_B.retire("a", Instant.EPOCH).with(Replica.requested("c"));
    assertEquals(Step.NONE, stepOfA(replaced, COPY));
    assertEquals(Action.DELETE, stepOfA(replaced.redundant(), COPY).action());
    assertEquals(Action.SET_ASIDE, stepOfA(replaced.redundant(), COPY_WITH_OWN_WRITES).action());
  }

  @Test
  void a_restore_adopts_its_image_and_keeps_the_copies_that_were_current() {
    var restored = REDUNDANT.replacedBy("a", 8);
    var image = new Stored(true, Endpoint.NONE, 0, false, false);
    assertEquals(Step.NONE, stepOfA(restored, image, Circumstance.HELD));
    assertEquals(Action.ADOPT, stepOfA(restored, image).action());

    var elsewhere = REDUNDANT.replacedBy("c", 8);
    assertEquals(Step.NONE, stepOfA(elsewhere.with(Replica.requested("d")).redundant(), COPY));
    assertEquals(Action.SET_ASIDE, stepOfA(elsewhere.with(Replica.requested("a")), COPY).action());
  }

  @Test
  void force_promotes_an_outdated_disk_but_never_an_incomplete_one() {
    var outdated = new DrbdState(false, Disk.OUTDATED, Connection.STAND_ALONE, false, Disk.UNKNOWN, false);
    var incomplete = new DrbdState(false, Disk.INCONSISTENT, Connection.CONNECTING, false, Disk.UNKNOWN, false);
    assertEquals(Action.FORCE_PROMOTE, stepOfA(ONLY_A.withForced(true), outdated).action());
    assertEquals(Action.CONNECT, stepOfA(ONLY_A, outdated).action());
    assertTrue(stepOfA(ONLY_A.withForced(true), incomplete).isIdle());
  }

  @Test
  void a_released_volume_loses_its_data_before_its_entry() {
    assertEquals(Step.of(Action.DELETE), stepOfA(REDUNDANT, COPY, Circumstance.RELEASED));
    assertEquals(Step.of(REDUNDANT.without("a")), stepOfA(REDUNDANT, Stored.ABSENT, Circumstance.RELEASED));
    assertEquals(Step.NONE, stepOfA(Replicas.NONE, COPY));
  }
}
