package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.status.PodStatuses;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodRunRestorerTest {
  private static Step resumed(Story story) {
    return PodStateMachine.resume(PodRunRestorer.of(Pod.of(story.pod)).orElseThrow(), story.now);
  }

  private static ObjectNode status(PodRun run, Story story) {
    return PodStatuses.of(run, Pod.of(story.pod), PodStatus.of(story.status()), List.of("192.168.0.1"), story.now)
        .tree();
  }

  @Test
  void a_pod_keeps_both_of_its_addresses() {
    var story = Story.single("Always").receives(new Signal.SandboxCreated(List.of("10.0.0.7", "fd00::7"))).starts("c");
    assertEquals("fd00::7", story.status().at("/podIPs/1/ip").asText());
    assertEquals(List.of("10.0.0.7", "fd00::7"), resumed(story).run().addresses());
  }

  @Test
  void a_pod_that_nobody_reported_of_is_new() {
    assertEquals(Optional.empty(), PodRunRestorer.of(Pod.of(Story.single("Always").pod)));
  }

  @Test
  void what_ran_runs_on() {
    var story = Story.single("Always").sandboxed().starts("c").exits("c", 1).after(0).starts("c");
    var step = resumed(story);
    assertEquals(story.status(), status(step.run(), story));
    assertTrue(step.actions().isEmpty());
  }

  @Test
  void what_has_not_started_yet_becomes_ready_when_it_has() {
    var story = Story.of("{'containers': [{'name': 'c', 'startupProbe': {}}]}").sandboxed().starts("c");
    var step = resumed(story);
    assertEquals(story.status(), status(step.run(), story));
    var started = PodStateMachine.on(step.run(), new Signal.StartupProbePassed("c"), story.now).run();
    assertTrue(status(started, story)
        .at("/containerStatuses/0/ready").asBoolean());
  }

  @Test
  void what_waited_to_be_restarted_is_restarted() {
    var story = Story.single("Always").sandboxed().starts("c").exits("c", 1).after(0).starts("c").exits("c", 1);
    var step = resumed(story);
    assertEquals(1, step.actions().size());
    assertEquals(1, step.run().containers().getFirst().restarts());
  }

  @Test
  void what_ended_stays_ended() {
    for (int code = 0; code < 2; code++) {
      var story = Story.single("Never").sandboxed().starts("c").exits("c", code);
      var status = status(resumed(story).run(), story);
      assertEquals(story.status(), status);
    }
  }

  @Test
  void what_is_left_of_a_pod_that_ended_is_cleared_away_once_more() {
    var step = resumed(Story.single("Never").sandboxed().starts("c").exits("c", 0));
    assertEquals(List.of(new Action.RemoveSandbox()), step.actions());
  }

  @Test
  void a_deletion_that_was_missed_is_carried_out() {
    var story = Story.single("Always").sandboxed().starts("c");
    story.pod.withObjectProperty("metadata").put("deletionTimestamp", "2026-11-21T22:00:00Z");
    var actions = resumed(story).actions();
    assertTrue(actions.stream().anyMatch(Action.StopContainer.class::isInstance), actions::toString);
  }

  @Test
  void what_ended_after_a_restart_shows_both_ends() {
    var story = Story.single("OnFailure").sandboxed().starts("c").exits("c", 3).after(0).starts("c").exits("c", 0);
    assertEquals("Succeeded c=Completed0x1", story.shown());
    assertEquals(3, story.status().at("/containerStatuses/0/lastState/terminated/exitCode").asInt());
    assertEquals(story.status(), status(resumed(story).run(), story));
  }
}
