package dev.keelson.orchestrator.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaseHolderTest {
  private final LeaseHolder holder = new LeaseHolder();

  private static long at(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private void renew(long sent, long received) {
    var lease = Lease.empty();
    lease.editSpec().setRenewTime(Instant.ofEpochSecond(sent));
    FencingLease.markEnforced(lease);
    holder.recordRenewal(lease, at(sent), at(received));
  }

  @Test
  void a_claimed_pod_runs_for_one_lease_after_the_last_renewal_was_sent() {
    assertEquals(Optional.empty(), holder.claim("p", 0));
    renew(0, 1);
    var claim = holder.claim("p", at(1)).orElseThrow();
    assertEquals(OptionalLong.empty(), holder.deadline("p"));
    holder.recordClaim(claim, claim.patch());
    renew(10, 27);
    assertEquals(OptionalLong.of(at(38)), holder.deadline("p"));
    assertEquals(Optional.empty(), holder.claim("p", at(27)));
  }

  @Test
  void a_gap_voids_all_claims_including_those_under_way() {
    renew(0, 1);
    var claim = holder.claim("p", at(1)).orElseThrow();
    holder.recordClaim(claim, claim.patch());
    renew(20, 28);
    holder.recordClaim(claim, claim.patch());
    assertEquals(OptionalLong.empty(), holder.deadline("p"));
    assertNotEquals(claim.patch(), holder.claim("p", at(28)).orElseThrow().patch());
  }

  @ParameterizedTest
  @CsvSource({"p, 30, true", "p, 0, false", "successor, 30, false"})
  void a_deleted_pod_runs_only_during_its_grace_period(String uid, long grace, boolean runs) {
    renew(0, 1);
    var stored = Pod.empty();
    stored.editMetadata().setUid(uid).setDeletionTimestamp(Instant.EPOCH).setDeletionGracePeriodSeconds(grace);
    holder.recordClaim(holder.claim("p", at(1)).orElseThrow(), stored);
    assertEquals(runs, holder.deadline(uid).isPresent());
  }

  @Test
  void the_fencing_lease_does_not_lapse_between_heartbeats() {
    assertTrue(new HeartbeatSchedule(5_000).period().compareTo(Fencing.LEASE) < 0);
  }
}
