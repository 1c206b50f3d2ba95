package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.status.PodStatuses;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SuspensionTest {
  private static Story shutDown(Story story, long graceSeconds) {
    story.asked();
    return story.receives(new Signal.NodeShutdown(Duration.ofSeconds(graceSeconds)));
  }

  private static Story running(String policy) {
    return Story.single(policy).sandboxed().starts("c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Always", "OnFailure"})
  void a_pod_stops_and_starts_again_after_the_boot_even_if_it_exits_with_zero(String policy) {
    var story = shutDown(running(policy), 45);
    assertEquals("halt c 30", story.asked());
    assertEquals("False NodeShutdown The node is shutting down.", story.condition("Ready"));
    assertFalse(story.run().isStopped());

    story.exits("c", 0).after(600);
    assertTrue(story.run().isStopped());
    assertEquals("", story.asked());
    assertEquals("Running c=NodeShutdown", story.shown());
    assertTrue(story.status().path("podIPs").isNull());

    var booted = PodStateMachine.resume(PodRunRestorer.of(Pod.of(story.pod)).orElseThrow(), story.now);
    assertEquals(List.of(new Action.CreateSandbox()), booted.actions());
    var next = PodStateMachine.on(booted.run(), new Signal.SandboxCreated(List.of("10.0.0.8")), story.now);
    assertInstanceOf(Action.PullImage.class, next.actions().getFirst());
    assertTrue(next.run().containers().getFirst().last().isPresent(), "the start counts as a restart");
    for (var run : List.of(booted.run(), next.run())) {
      var state = PodStatuses.of(run, Pod.of(story.pod), PodStatus.of(story.status()), List.of(), story.now)
        .tree().at("/containerStatuses/0/state");
      assertEquals(policy.equals("OnFailure"), state.has("waiting"), "the API would keep it terminated: " + state);
    }
  }

  @Test
  void a_pod_that_never_restarts_fails_as_with_kubelet() {
    var story = shutDown(running("Never"), 10);
    assertEquals("halt c 10", story.asked());
    assertEquals("Failed c=Completed0", story.exits("c", 0).shown());
    assertFalse(story.run().isStopped(), "a failed pod is kept for its logs");
    assertEquals("Terminated", story.status().path("reason").asText());
    assertEquals("True TerminationByKubelet Pod was terminated in response to imminent node shutdown.",
        story.condition("DisruptionTarget"));
  }

  @Test
  void a_pod_that_has_not_started_waits_for_the_boot() {
    var story = shutDown(Story.single("Never"), 10).sandboxed();
    assertEquals("", story.asked());
    assertEquals("Pending c=NodeShutdown", story.shown());
  }

  @Test
  void sidecars_stop_last() {
    var story = shutDown(Story.of("{'initContainers': [{'name': 's', 'image': 'proxy', 'restartPolicy': 'Always'}],"
        + " 'containers': [{'name': 'c', 'image': 'nginx'}]}").sandboxed().starts("s").starts("c"), 20);
    assertEquals("halt c 20", story.asked());
    assertEquals("halt s 15", story.after(5).exits("c", 0).asked());
  }

  @Test
  void a_deletion_gets_no_more_time_than_the_shutdown_and_completes() {
    assertEquals("halt c 10", shutDown(running("Always").deleted(300), 10).asked());
    var story = shutDown(running("Always"), 10);
    story.asked();
    assertEquals("", story.deleted(300).asked());
    assertTrue(story.exits("c", 0).cleared().run().isRemovable());
  }
}
