package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.Rule.LOST_WRITE;
import static dev.keelson.bench.campaign.judge.Violation.Rule.NEEDLESS_KILL;
import static dev.keelson.bench.campaign.judge.Violation.Rule.RECOVERY;
import static dev.keelson.bench.campaign.judge.Violation.Rule.REPLACEMENT;
import static dev.keelson.bench.campaign.judge.Violation.Rule.REQUESTS;
import static dev.keelson.bench.campaign.judge.Violation.Rule.STATUS;
import static dev.keelson.bench.campaign.judge.Violation.Rule.TWO_HOLDERS;
import static dev.keelson.bench.campaign.judge.Violation.Rule.TWO_WRITERS;
import static dev.keelson.bench.campaign.judge.Violation.Rule.UNCHECKED;
import static dev.keelson.bench.campaign.record.App.FENCED;
import static dev.keelson.bench.campaign.record.App.SINGLE;
import static dev.keelson.bench.campaign.record.App.SPREAD;
import static dev.keelson.bench.campaign.record.RequestStream.OUTSIDE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records.Append;
import dev.keelson.bench.campaign.record.Records.Holders;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants each kind of violation, beside the nearest case that is none. */
final class JudgeTest {
  private static Scene scene() {
    return new Scene(false);
  }

  @Test
  void a_good_run_has_no_violation() {
    assertEquals(List.of(), scene().violations(Limits.STRICT));
    assertEquals(List.of(), new Scene(true).violations(Limits.STRICT));
    assertEquals(List.of(), scene().fault(Kind.POWER, 2, 10, 70).fails(1, "spread", 9.5, 14).fails(3, "fenced", 10, 48)
        .moves(FENCED, 10, 1, 45).runs(SPREAD, 3, 18, 80).status(45, "degraded", "The machine of node m2 is lost")
        .violations(Limits.STRICT));
  }

  @Test
  void requests_may_fail_for_five_seconds_after_a_fault_begins_or_ends() {
    assertFalse(scene().fault(Kind.POWER, 3, 10, 30).fails(1, "spread", 10, 15).fails(1, "spread", 30, 35)
        .breaks(REQUESTS));
    assertEquals(List.of(new Violation(REQUESTS, 15_250, 16_000,
            "m1 to spread: 4 of 4 failed, until 6.0 s after a change (No response)")),
        scene().fault(Kind.POWER, 3, 10, 30).fails(1, "spread", 10, 16).violations(Limits.STRICT));
    assertTrue(scene().fault(Kind.POWER, 3, 10, 30).fails(1, "spread", 25, 25).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.DRAIN, 3, 10, 30).fails(1, "spread", 11, 11).breaks(REQUESTS));
  }

  @Test
  void a_kept_connection_has_time_for_a_retransmission() {
    assertFalse(scene().fault(Kind.POWER, 3, 10, 30).fails(1, "spread-kept", 10, 17).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.POWER, 3, 10, 30).fails(1, "spread-kept", 10, 18).breaks(REQUESTS));
  }

  /** The single pod is on m1. Client 0 is outside. */
  @ParameterizedTest
  @CsvSource({
      "POWER, 1, 0, 2, single, true", "POWER, 1, 0, 2, spread, false", "HANG, 1, 0, 0, single, true",
      "ISOLATE, 3, 0, 3, single, true", "ISOLATE, 3, 0, 3, spread, false", "ISOLATE, 3, 0, 3, dns, false",
      "ISOLATE, 1, 0, 0, single, true", "ISOLATE, 1, 0, 1, single, false", "ISOLATE, 3, 0, 0, single, false",
      "SPLIT, 1, 0, 2, single, true", "SPLIT, 1, 0, 0, single, false",
      "DEAF, 1, 0, 2, single, true", "MUTE, 2, 0, 2, single, true", "LINK, 2, 0, 3, single, false",
      "PARTIAL, 1, 2, 2, single, true", "PARTIAL, 1, 2, 3, single, false", "PARTIAL, 1, 2, 0, single, false",
      "ONE_WAY, 1, 2, 2, single, true", "ONE_WAY, 2, 1, 2, single, true", "ONE_WAY, 2, 3, 2, single, false",
      "PODS_ISOLATE, 1, 0, 2, single, true", "PODS_ISOLATE, 1, 0, 0, single, false",
      "PODS_PARTIAL, 2, 1, 2, single, true", "DISK_FREEZE, 1, 0, 2, single, false"})
  void a_client_is_excused_only_while_it_can_reach_no_replica(
      Kind kind, int machine, int peer, int client, String target, boolean isExcused) {
    assertEquals(!isExcused, scene().fault(kind, machine, peer, 10, 30).fails(client, target, 10, 30).breaks(REQUESTS));
  }

  @Test
  void a_new_replica_and_a_new_client_have_five_seconds() {
    assertFalse(scene().moves(SINGLE, 10, 2, 20).fails(OUTSIDE, "single", 9.5, 24.75).breaks(REQUESTS));
    assertTrue(scene().moves(SINGLE, 10, 2, 20).fails(OUTSIDE, "single", 9.5, 26).breaks(REQUESTS));
    for (int until : List.of(25, 26)) {
      var scene = scene().fails(3, "dns", 20, until);
      scene.requests.removeIf(it -> it.stream().client() == 3 && 10_000 < it.time() && it.time() < 20_000);
      assertEquals(until == 26, scene.breaks(REQUESTS));
    }
  }

  @Test
  void packet_loss_excuses_single_failures_but_no_outage() {
    assertFalse(scene().fault(Kind.LOSS, 3, 10, 70)
        .fails(1, "spread", time -> 10_000 < time && time < 70_000 && time % 2000 != 0).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.LOSS, 3, 10, 70).fails(1, "spread", 30, 36).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.LOSS, 3, 10, 70).fails(1, "dns", 30, 30).breaks(REQUESTS));
  }

  @Test
  void pods_are_replaced_in_time() {
    assertFalse(scene().moves(SINGLE, 10, 2, 40).moves(FENCED, 10, 1, 70).breaks(REPLACEMENT));
    assertTrue(scene().moves(SINGLE, 10, 2, 41).breaks(REPLACEMENT));
    assertTrue(scene().moves(SPREAD, 10, 2, 41).breaks(REPLACEMENT));
    assertTrue(scene().moves(FENCED, 10, 1, 71).breaks(REPLACEMENT));
  }

  @Test
  void a_pod_that_runs_is_replaced_if_no_other_node_reaches_it() {
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).breaks(REPLACEMENT));
    assertTrue(scene().fault(Kind.PODS_ISOLATE, 3, 10, 50).breaks(REPLACEMENT));
    assertFalse(scene().fault(Kind.SPLIT, 3, 10, 50).runs(SPREAD, 1, 20, 55).breaks(REPLACEMENT));
    assertFalse(scene().fault(Kind.PARTIAL, 3, 1, 10, 50).breaks(REPLACEMENT));
  }

  @Test
  void replacements_need_a_majority_and_a_usable_node() {
    assertFalse(scene().fault(Kind.POWER, 3, 10, 70).fault(Kind.PARTIAL, 1, 2, 10, 45).breaks(REPLACEMENT));
    assertTrue(scene().fault(Kind.POWER, 3, 10, 70).fault(Kind.PARTIAL, 1, 2, 10, 35).breaks(REPLACEMENT));
    assertFalse(scene().fault(Kind.POWER, 3, 10, 70).serverDown(2, 10, 45).breaks(REPLACEMENT));
    assertFalse(scene().fault(Kind.POWER, 3, 10, 70).fault(Kind.DISK_FREEZE, 2, 10, 45).breaks(REPLACEMENT));
    assertTrue(new Scene(true).fault(Kind.POWER, 2, 10, 50).breaks(REPLACEMENT));
    assertFalse(new Scene(true).fault(Kind.POWER, 2, 10, 50).fault(Kind.DRAIN, 1, 5, 50).breaks(REPLACEMENT));
    assertFalse(new Scene(true).fault(Kind.PODS_ISOLATE, 2, 10, 90).breaks(REPLACEMENT));
  }

  @Test
  void the_time_for_a_replacement_starts_again_when_a_usable_node_is_lost() {
    assertFalse(scene().moves(SINGLE, 10, 2, 55).fault(Kind.RUNTIME_FREEZE, 3, 30, 60).breaks(REPLACEMENT));
    assertTrue(scene().moves(SINGLE, 10, 2, 57).fault(Kind.LOSS, 3, 30, 60).breaks(REPLACEMENT));
  }

  @Test
  void packet_loss_may_delay_a_replacement_by_fifteen_seconds() {
    assertTrue(scene().moves(SINGLE, 10, 2, 50).fault(Kind.LOSS, 3, 5, 65).isExemptFrom(REPLACEMENT));
    assertTrue(scene().moves(SINGLE, 10, 2, 57).fault(Kind.LOSS, 3, 5, 65).breaks(REPLACEMENT));
    assertTrue(scene().moves(SINGLE, 10, 2, 50).fault(Kind.LOSS, 3, 55, 65).breaks(REPLACEMENT));
  }

  @Test
  void a_pod_that_stops_may_cost_a_kept_connection_one_request() {
    assertFalse(scene().moves(SPREAD, 20, 1, 15).fails(1, "spread-kept", 22, 22).breaks(REQUESTS));
    assertTrue(scene().moves(SPREAD, 20, 1, 15).fails(1, "spread-kept", 22, 23).breaks(REQUESTS));
    assertTrue(scene().moves(SPREAD, 20, 1, 15).fails(1, "spread", 22, 22).breaks(REQUESTS));
    assertTrue(scene().moves(SINGLE, 20, 1, 15).fails(1, "spread-kept", 22, 22).breaks(REQUESTS));
  }

  @Test
  void a_hung_machine_has_the_times_of_kubernetes() {
    assertTrue(scene().fault(Kind.HANG, 3, 10, 90).fails(1, "spread", 10, 65).isExemptFrom(REQUESTS));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 90).fails(1, "spread", 10, 66).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 90).fails(1, "single", 10, 20).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.PAUSE, 3, 10, 90).fails(1, "spread", 10, 20).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 90).isExemptFrom(REPLACEMENT));
    assertTrue(scene().fault(Kind.HANG, 2, 10, 90).breaks(REPLACEMENT));
    assertFalse(scene().fault(Kind.HANG, 3, 10, 90).moves(FENCED, 10, 1, 105).breaks(REPLACEMENT));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 90).moves(FENCED, 10, 1, 106).breaks(REPLACEMENT));
  }

  @Test
  void a_hang_explains_no_shortage_before_or_after_it() {
    assertFalse(scene().fault(Kind.HANG, 3, 10, 30).moves(SINGLE, 10, 2, 59).breaks(REPLACEMENT));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 30).moves(SINGLE, 10, 2, 62).breaks(REPLACEMENT));
    assertTrue(scene().fault(Kind.HANG, 3, 45, 50).moves(SINGLE, 10, 2, 52).breaks(REPLACEMENT));
  }

  @Test
  void a_replacement_may_wait_on_a_node_whose_stall_was_not_yet_reported() {
    assertTrue(scene().fault(Kind.RUNTIME_FREEZE, 3, 10, 90).moves(SINGLE, 34, 3, 92).isExemptFrom(REPLACEMENT));
    assertTrue(scene().fault(Kind.RUNTIME_FREEZE, 3, 10, 90).moves(SINGLE, 36, 3, 92).breaks(REPLACEMENT));
  }

  /** The majority is back after 30 s, the API 15 s later, and then requests have their usual 5 s. */
  @ParameterizedTest
  @CsvSource({"2, single, 49, false", "2, single, 51, true", "0, spread, 49, false", "0, spread, 51, true",
      "1, single, 49, false", "1, single, 51, true", "2, dns, 40, true"})
  void after_a_power_cut_of_all_nodes_know_only_their_own_pods(int client, String name, int until, boolean breaks) {
    var scene = scene().fault(Kind.POWER, 1, 10, 30).fault(Kind.POWER, 2, 10, 30).fault(Kind.POWER, 3, 10, 30)
        .serverDown(1, 10, 30).serverDown(2, 10, 30).serverDown(3, 10, 30).fails(client, name, 10, until);
    assertEquals(breaks, scene.breaks(REQUESTS));
    assertEquals(!breaks, scene.isExemptFrom(REQUESTS));
  }

  @Test
  void a_node_that_boots_alone_serves_its_own_pods() {
    assertTrue(scene().fault(Kind.POWER, 1, 10, 30).fault(Kind.POWER, 2, 10, 90).fault(Kind.POWER, 3, 10, 90)
        .fails(1, "single", 10, 40).breaks(REQUESTS));
  }

  @Test
  void a_node_that_boots_beside_a_majority_knows_all_pods() {
    assertTrue(scene().fault(Kind.POWER, 2, 10, 30).fails(2, "single", 30, 36).breaks(REQUESTS));
  }

  @Test
  void without_a_majority_no_node_learns_that_a_pod_has_stopped() {
    Function<Integer, Scene> stopped = until -> scene().fault(Kind.DISK_FREEZE, 2, 10, 40)
        .fault(Kind.DISK_FULL, 3, 10, 40).moves(SPREAD, 20, 1, 42).fails(1, "spread", 20, until);
    assertTrue(stopped.apply(44).isExemptFrom(REQUESTS));
    assertTrue(stopped.apply(47).breaks(REQUESTS));
    assertTrue(stopped.apply(44).fails(1, "spread", 17, 17).breaks(REQUESTS), "before it has stopped");
    assertTrue(scene().fault(Kind.DISK_FULL, 3, 10, 40).moves(SPREAD, 20, 1, 42).fails(1, "spread", 20, 21)
        .breaks(REQUESTS), "with a majority");
  }

  @Test
  void a_dead_machine_is_avoided_without_a_majority() {
    assertTrue(scene().fault(Kind.DISK_FREEZE, 2, 10, 40).fault(Kind.POWER, 3, 10, 40).moves(SPREAD, 10, 1, 42)
        .fails(1, "spread", 10, 20).breaks(REQUESTS));
  }

  @Test
  void a_node_reacts_to_no_fault_while_an_upgrade_restarts_its_agent() {
    Supplier<Scene> upgrade = () -> scene().fault(Kind.UPGRADE, 0, 5, 90).agentDown(1, 8, 20);
    assertTrue(upgrade.get().fault(Kind.ISOLATE, 3, 10, 40).fails(1, "spread", 10, 24).isExemptFrom(REQUESTS));
    assertTrue(upgrade.get().fault(Kind.ISOLATE, 3, 10, 40).fails(1, "spread", 10, 26).breaks(REQUESTS));
    assertTrue(upgrade.get().fault(Kind.ISOLATE, 3, 10, 40).fails(2, "spread", 10, 20).breaks(REQUESTS));
    assertTrue(upgrade.get().fails(1, "spread", 10, 10).breaks(REQUESTS), "the restart alone costs nothing");
  }

  @Test
  void a_full_server_that_the_majority_needs_gets_the_time_to_start_again() {
    Function<Integer, Scene> failsUntil = until -> scene().fault(Kind.DISK_FULL, 3, 10, 30).serverDown(1, 20, 90)
        .moves(SPREAD, 22, 1, 15).fails(2, "spread", 40, until);
    assertTrue(failsUntil.apply(48).isExemptFrom(REQUESTS));
    assertTrue(failsUntil.apply(52).breaks(REQUESTS));
  }

  @Test
  void a_udp_flow_stays_with_a_pod_whose_exit_cannot_be_reported() {
    Function<Integer, Scene> withoutApi = from -> scene().moves(SPREAD, 20, 1, 15)
        .fault(Kind.DISK_FULL, 1, from, 60).fault(Kind.DISK_FULL, 2, from, 60);
    assertTrue(withoutApi.apply(21).fails(3, "spread-udp", 35, 50).isExemptFrom(REQUESTS));
    assertTrue(withoutApi.apply(21).fails(3, "spread", 35, 50).breaks(REQUESTS));
    assertTrue(withoutApi.apply(24).fails(3, "spread-udp", 35, 50).breaks(REQUESTS));
  }

  @Test
  void a_udp_flow_stays_with_a_pod_that_stops() {
    assertTrue(scene().moves(SPREAD, 20, 1, 15).fails(1, "spread-udp", 22, 26).isExemptFrom(REQUESTS));
    assertTrue(scene().moves(SPREAD, 20, 1, 15).fails(1, "spread-udp", 22, 28).breaks(REQUESTS));
    assertTrue(scene().fails(1, "spread-udp", 22, 22).breaks(REQUESTS));
    assertTrue(scene().fault(Kind.POWER, 3, 20, 60).moves(SPREAD, 20, 1, 15).fails(1, "spread-udp", 26, 26)
        .breaks(REQUESTS));
  }

  @Test
  void a_split_machine_with_an_endpoint_may_be_a_second_holder() {
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).twoHolders(13, 55).isExemptFrom(TWO_HOLDERS));
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).twoHolders(13, 58).breaks(TWO_HOLDERS));
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).moves(SPREAD, 5, 1, 5).twoHolders(13, 50).breaks(TWO_HOLDERS));
    assertTrue(scene().fault(Kind.PARTIAL, 3, 1, 10, 50).twoHolders(13, 50).breaks(TWO_HOLDERS));
  }

  @Test
  void a_hung_machine_cannot_give_up_an_address() {
    assertTrue(scene().fault(Kind.HANG, 3, 10, 50).twoHolders(30, 55).isExemptFrom(TWO_HOLDERS));
    assertTrue(scene().fault(Kind.HANG, 3, 10, 50).twoHolders(30, 58).breaks(TWO_HOLDERS));
    assertTrue(scene().fault(Kind.HANG, 2, 10, 50).twoHolders(30, 50).breaks(TWO_HOLDERS));
  }

  @Test
  void a_silent_machine_that_sends_again_may_restart_the_wait_for_its_fenced_pod() {
    Function<Integer, Scene> deaf = start -> scene().fault(Kind.DEAF, 2, 13, 120).moves(FENCED, 40, 1, start)
        .moves(SPREAD, 20, 1, 20).runs(SPREAD, 3, 20, Scene.END);
    assertTrue(deaf.apply(80).fault(Kind.PAUSE, 2, 10, 30).isExemptFrom(REPLACEMENT));
    assertTrue(deaf.apply(95).fault(Kind.PAUSE, 2, 10, 30).breaks(REPLACEMENT));
    assertTrue(deaf.apply(80).breaks(REPLACEMENT));
  }

  @Test
  void clients_that_change_sides_in_a_split_are_reset_but_never_left_waiting() {
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).twoHolders(13, 50).isReset(OUTSIDE, "spread-kept", 30)
        .isExemptFrom(REQUESTS));
    assertTrue(scene().fault(Kind.SPLIT, 3, 10, 50).twoHolders(13, 50).fails(OUTSIDE, "spread", 30, 30)
        .breaks(REQUESTS));
    assertTrue(scene().twoHolders(13, 50).isReset(OUTSIDE, "spread-kept", 30).breaks(REQUESTS));
  }

  @Test
  void an_address_that_moves_may_reset_outside_connections() {
    assertTrue(scene().twoHolders(20, 21).isReset(OUTSIDE, "spread-kept", 21).isExemptFrom(REQUESTS));
    assertTrue(scene().twoHolders(20, 21).isReset(OUTSIDE, "spread-kept", 24).breaks(REQUESTS));
    assertTrue(scene().twoHolders(20, 21).isReset(1, "spread-kept", 21).breaks(REQUESTS));
    assertTrue(scene().twoHolders(20, 21).fails(OUTSIDE, "spread-kept", 21, 21).breaks(REQUESTS));
  }

  @Test
  void writers_never_overlap() {
    assertFalse(scene().moves(FENCED, 40, 1, 40.25).breaks(TWO_WRITERS));
    assertTrue(scene().moves(FENCED, 40, 1, 40).breaks(TWO_WRITERS));
    assertTrue(scene().runs(FENCED, 2, 40, 41).breaks(TWO_WRITERS));
  }

  @ParameterizedTest
  @CsvSource({"PAUSE, 70100, false", "PAUSE, 71100, true", "PAUSE, 60000, true", "ISOLATE, 70100, true"})
  void only_a_machine_that_resumes_may_write_late(Kind kind, long time, boolean isViolation) {
    var scene = scene().fault(kind, 2, 10, 70).moves(FENCED, 10, 1, 45);
    scene.appends.add(new Append(time, 2, "p4"));
    assertEquals(isViolation, scene.breaks(TWO_WRITERS));
  }

  @Test
  void a_fenced_pod_is_killed_only_with_need() {
    assertTrue(scene().moves(FENCED, 38, 1, 45).breaks(NEEDLESS_KILL));
    assertTrue(scene().fault(Kind.ISOLATE, 2, 10, 12).moves(FENCED, 38, 1, 45).breaks(NEEDLESS_KILL));
    assertTrue(scene().fault(Kind.POWER, 1, 10, 70).moves(FENCED, 38, 3, 45).breaks(NEEDLESS_KILL));
    assertTrue(scene().fault(Kind.PARTIAL, 1, 2, 10, 70).moves(FENCED, 38, 3, 45).breaks(NEEDLESS_KILL));
    assertTrue(scene().fault(Kind.PAUSE, 2, 10, 12).moves(FENCED, 10, 1, 45).breaks(NEEDLESS_KILL));
    assertFalse(scene().fault(Kind.PAUSE, 2, 10, 70).moves(FENCED, 10, 1, 45).breaks(NEEDLESS_KILL));
    assertFalse(scene().fault(Kind.DEAF, 2, 10, 70).moves(FENCED, 38, 1, 45).breaks(NEEDLESS_KILL));
    assertFalse(scene().fault(Kind.DRAIN, 2, 10, 70).moves(FENCED, 14, 1, 16).breaks(NEEDLESS_KILL));
    assertFalse(scene().fault(Kind.POWER, 1, 10, 70).serverDown(3, 10, 70).moves(FENCED, 38, 2, 80)
        .breaks(NEEDLESS_KILL));
  }

  @Test
  void no_acknowledged_write_is_lost() {
    assertEquals(List.of(LOST_WRITE), rulesAfter(scene -> scene.stored.remove("w2")));
  }

  @Test
  void an_address_has_two_holders_for_at_most_six_seconds() {
    assertFalse(scene().twoHolders(10, 16).twoHolders(20, 26).breaks(TWO_HOLDERS));
    assertTrue(scene().twoHolders(10, 16.5).breaks(TWO_HOLDERS));
    assertTrue(scene().twoHolders(10, 13).twoHolders(14, 17).breaks(TWO_HOLDERS));
  }

  @ParameterizedTest
  @CsvSource({
      "45, degraded, Node m3 is lost., false", "45, degraded, 10.0.0.3 is silent, false", "45, healthy, '', true",
      "45, degraded, Node m2 is lost., true", "45, down, No quorum., true", "39, healthy, '', false"})
  void the_status_names_a_lasting_fault(int time, String health, String problems, boolean isViolation) {
    assertEquals(isViolation,
        scene().fault(Kind.PODS_ISOLATE, 3, 10, 70).status(time, health, problems).breaks(STATUS));
  }

  @Test
  void a_status_without_a_quorum_need_name_nothing() {
    assertFalse(scene().fault(Kind.ISOLATE, 1, 10, 70).status(45, "down", "No quorum.").breaks(STATUS));
    assertTrue(scene().fault(Kind.ISOLATE, 1, 10, 70).status(45, "healthy", "").breaks(STATUS));
    assertFalse(scene().fault(Kind.POWER, 3, 10, 70).serverDown(1, 10, 31).status(45, "down", "").breaks(STATUS));
    assertTrue(scene().fault(Kind.POWER, 3, 10, 70).serverDown(1, 10, 29).status(45, "down", "").breaks(STATUS));
  }

  @Test
  void the_cluster_recovers() {
    assertEquals(List.of(RECOVERY), rulesAfter(scene -> scene.status(Scene.END - 1, "degraded", "Node m3 is lost.")));
    assertEquals(List.of(RECOVERY), rulesAfter(scene -> scene.statuses.clear()));
    assertEquals(List.of(RECOVERY), rulesAfter(scene -> scene.healed = 170));
    assertEquals(List.of(RECOVERY), rulesAfter(scene -> scene.runs(SINGLE, 3, 20, Scene.END)));
    assertEquals(List.of(RECOVERY), rulesAfter(scene -> scene.requests.removeIf(it -> it.stream().client() == 3)));
    assertTrue(scene().fails(2, "dns", Scene.END - 3, Scene.END).breaks(RECOVERY));
  }

  @Test
  void missing_records_do_not_pass() {
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.acknowledged.clear()));
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.stored.clear()));
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.censuses.clear()));
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.censuses.subList(100, 150).clear()));
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.holders.removeIf(it -> it.time() > 200_000)));
    assertEquals(List.of(UNCHECKED),
        rulesAfter(scene -> scene.holders.replaceAll(it -> new Holders(it.time(), it.address(), List.of()))));
    assertEquals(List.of(UNCHECKED), rulesAfter(scene -> scene.fault(Kind.PARTIAL, 1, 2, 10, 70)));
    assertTrue(scene().moves(FENCED, 100, 1, Scene.END + 1).breaks(UNCHECKED));
  }

  @Test
  void on_a_busy_machine_only_safety_and_recovery_count() {
    var slow = scene().fails(1, "spread", 10, 60).moves(FENCED, 10, 1, 100).twoHolders(10, 20);
    slow.healed = 100;
    assertEquals(List.of(), slow.violations(Limits.SAFETY));
    slow.runs(FENCED, 3, 110, 120).twoHolders(130, 170).stored.remove("w1");
    assertEquals(List.of(TWO_WRITERS, TWO_HOLDERS, LOST_WRITE),
        slow.violations(Limits.SAFETY).stream().map(Violation::rule).toList());
  }

  private static List<Rule> rulesAfter(Consumer<Scene> change) {
    var scene = scene();
    change.accept(scene);
    return scene.violations(Limits.STRICT).stream().map(Violation::rule).distinct().toList();
  }
}
