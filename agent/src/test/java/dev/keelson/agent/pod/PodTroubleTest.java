package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a pod makes of containers that do not start, do not answer, or lose the ground under their feet. */
final class PodTroubleTest {
  private static final String SIDECAR = "{'containers': [{'name': 'c', 'image': 'nginx'}],"
      + " 'initContainers': [{'name': 's', 'restartPolicy': 'Always', 'startupProbe': {}}]}";

  private static String state(Story story, String pointer) {
    return story.status().at("/containerStatuses/0" + pointer).asText();
  }

  private static Story refused(String policy, String reason) {
    return Story.single(policy).sandboxed().receives(new Signal.ImagePulled("c", Optional.empty()))
        .receives(new Signal.StartFailed("c", reason, "no such thing"));
  }

  @Test
  void what_cannot_be_created_is_tried_again_every_ten_seconds() {
    for (var reason : List.of("CreateContainerConfigError", "CreateContainerError")) {
      var story = refused("Never", reason);
      for (int i = 0; i < 5; i++) {
        assertEquals("Pending c=" + reason, story.shown());
        story.asked();
        assertEquals("", story.after(9).asked());
        assertEquals("fetch c", story.after(1).asked());
        story.receives(new Signal.ImagePulled("c", Optional.empty()))
            .receives(new Signal.StartFailed("c", reason, "no such thing"));
      }
      assertEquals("no such thing", state(story, "/state/waiting/message"));
      assertTrue(story.events.contains("! Failed: Error: no such thing"));
    }
  }

  /** Somebody may load the image, or start the runtime again. */
  @Test
  void what_no_registry_was_asked_for_is_looked_for_every_ten_seconds() {
    var story = Story.single("Always").sandboxed();
    for (int i = 0; i < 5; i++) {
      story.receives(new Signal.PullFailed("c", "ErrImageNeverPull", "no such image"));
      assertEquals("Pending c=ErrImageNeverPull", story.shown());
      story.asked();
      assertEquals("", story.after(9).asked());
      assertEquals("fetch c", story.after(1).asked());
    }
    assertEquals(List.of("! ErrImageNeverPull: no such image", "! Failed: Error: ErrImageNeverPull"),
        story.events.subList(0, 2));
  }

  @Test
  void a_clock_that_is_set_back_keeps_nothing_down() {
    var story = refused("Always", "CreateContainerError");
    story.asked();
    assertEquals("fetch c", story.after(-3600).asked());
  }

  @Test
  void what_cannot_run_counts_as_a_crash() {
    var story = refused("Always", "RunContainerError");
    assertEquals("Running c=RunContainerError", story.shown());
    assertEquals("StartError", state(story, "/lastState/terminated/reason"));
    assertEquals("prepare, fetch c, begin c 0, fetch c", story.after(2).after(0).asked());
    story.receives(new Signal.ImagePulled("c", Optional.empty()))
        .receives(new Signal.StartFailed("c", "RunContainerError", "no such thing"));
    assertEquals("Running c=RunContainerErrorx1", story.shown());
    assertEquals("Running c=CrashLoopBackOffx1", story.after(2).shown());
    assertEquals("Failed c=StartError128", refused("Never", "RunContainerError").shown());
  }

  @Test
  void a_hook_that_fails_ends_the_container() {
    var story = Story.single("Always").sandboxed().receives(new Signal.ImagePulled("c", Optional.empty()))
        .receives(new Signal.PostStartFailed("c", "no", new Instance("hollow://1", "nginx", "id"),
            ContainerExit.of(143)));
    assertEquals("Running c=PostStartHookError", story.shown());
    assertEquals("143", state(story, "/lastState/terminated/exitCode"));
    assertEquals("hollow://1", state(story, "/lastState/terminated/containerID"));
    assertEquals(List.of("! FailedPostStartHook: PostStartHook failed", "Killing: FailedPostStartHook"),
        story.events.subList(3, 5));
  }

  @Test
  void nobody_starts_before_the_hooks_of_those_above_are_through() {
    var story = Story.of("{'containers': [{'name': 'a'}, {'name': 'b', 'lifecycle': {'postStart': {}}},"
        + " {'name': 'c'}]}").sandboxed();
    assertEquals("prepare, fetch a, fetch b", story.asked());
    assertEquals("begin b 0, fetch c", story.starts("b").asked());
  }

  @Test
  void what_held_before_is_taken_back() {
    var story = Story.single("Always").sandboxed();
    assertTrue(story.status().at("/conditions/2/reason").isTextual());
    assertTrue(story.starts("c").status().at("/conditions/2/reason").isNull());
    assertTrue(story.status().at("/conditions/2/message").isNull());
  }

  @Test
  void a_sidecar_has_started_when_its_probe_has_passed() {
    var story = Story.of(SIDECAR).sandboxed().starts("s");
    assertEquals("prepare, fetch s, begin s 0", story.asked());
    assertEquals("Pending s=running c=PodInitializing", story.shown());
    assertEquals("False ContainersNotInitialized containers with incomplete status: [s]",
        story.condition("Initialized"));
    assertEquals("fetch c", story.receives(new Signal.StartupProbePassed("s")).asked());
    assertEquals("Running s=running+ c=running+", story.starts("c").shown());
    assertEquals("Running s=Error1 c=running+", story.exits("s", 1).shown());
    assertEquals("True", story.condition("Initialized"));
    assertEquals("fetch s", story.asked().replace("begin c 0, ", ""));
  }

  @Test
  void nothing_is_ready_before_it_has_started() {
    var story = Story.of("{'containers': [{'name': 'c', 'startupProbe': {}}]}").sandboxed().starts("c");
    assertEquals("false", state(story, "/started"));
    assertEquals("Running c=running", story.shown());
    assertEquals("Running c=running+", story.receives(new Signal.StartupProbePassed("c")).shown());
    assertEquals("true", state(story, "/started"));
  }

  @Test
  void what_a_probe_gives_up_is_killed_and_started_again() {
    var story = Story.single("OnFailure").sandboxed().starts("c");
    story.asked();
    var failing = new Signal.ProbeFailed("c", "liveness", "statuscode: 500", Optional.of(Duration.ofSeconds(5)));
    assertEquals("halt c 5", story.receives(failing).asked());
    assertEquals("Killing: Container c failed liveness probe, will be restarted", story.events.getLast());
    assertEquals("fetch c", story.exits("c", 0).asked());
    assertEquals("Running c=running+x1", story.starts("c").shown());
  }

  @Test
  void what_is_given_up_again_and_again_waits_from_the_end_before() {
    var story = Story.single("Always").sandboxed().starts("c");
    for (int i = 0; i < 3; i++) {
      fail(story.after(30));
      assertTrue(story.asked().endsWith("fetch c"));
      story.starts("c");
    }
    fail(story.after(30));
    assertEquals("Running c=CrashLoopBackOffx3", story.shown());
    assertEquals(Optional.of(story.now.plusSeconds(10)), story.run().wakeAt());
  }

  private static void fail(Story story) {
    story.receives(new Signal.ProbeFailed("c", "liveness", "", Optional.empty())).exits("c", 137);
  }

  @Test
  void a_pod_that_never_restarts_ends_with_what_is_given_up() {
    var story = Story.single("Never").sandboxed().starts("c");
    fail(story);
    assertEquals("Killing: Container c failed liveness probe", story.events.getLast());
    assertEquals("Failed c=Error137", story.shown());
  }

  @Test
  void a_deletion_hastens_what_was_told_to_end_before() {
    var story = Story.single("Always").sandboxed().starts("c")
        .receives(new Signal.ProbeFailed("c", "liveness", "", Optional.empty()));
    story.asked();
    assertEquals("halt c 3", story.deleted(3).asked());
    assertEquals("clear", story.exits("c", 137).asked());
  }

  @Test
  void the_runtime_knows_best_how_a_container_ended() {
    var story = Story.single("Never").sandboxed().starts("c");
    var begun = Instant.parse("2026-11-21T21:00:00Z");
    story.receives(new Signal.Exited("c",
        new ContainerExit(137, "OOMKilled", "too much", begun, begun.plusSeconds(7))));
    assertEquals("Failed c=OOMKilled137", story.shown());
    assertEquals("{\"exitCode\":137,\"reason\":\"OOMKilled\",\"message\":\"too much\",\"startedAt\":"
        + "\"2026-11-21T21:00:00Z\",\"finishedAt\":\"2026-11-21T21:00:07Z\",\"containerID\":\"hollow://c\"}",
        story.status().at("/containerStatuses/0/state/terminated").toString());
  }

  @Test
  void a_pod_is_not_ready_from_the_loss_of_its_sandbox_until_it_runs_in_another() {
    var story = Story.single("Always").sandboxed().starts("c").resumed().receives(new Signal.SandboxLost());
    assertEquals("False SandboxChanged The pod's sandbox has stopped.", story.condition("Ready"));
    assertEquals("False ContainersNotReady containers with unready status: [c]",
        story.exits("c", 255).sandboxed().condition("Ready"));
    assertEquals("True", story.starts("c").condition("Ready"));
  }

  @Test
  void without_its_sandbox_a_pod_begins_anew() {
    var story = Story.of("{'initContainers': [{'name': 'i'}], 'containers': [{'name': 'c'}, {'name': 'd'}]}")
        .sandboxed().starts("i").exits("i", 0).starts("c").starts("d").exits("d", 1);
    story.asked();
    assertEquals("halt c 30", story.receives(new Signal.SandboxLost()).asked());
    assertEquals("prepare", story.exits("c", 137).asked());
    assertEquals("", story.status().path("podIP").asText());
    assertEquals("False", story.condition("PodReadyToStartContainers"));
    assertEquals("fetch i", story.receives(new Signal.SandboxCreated(List.of("10.0.0.8"))).asked());
    assertEquals("begin i 1, fetch c, fetch d", story.starts("i").exits("i", 0).asked());
    assertEquals("Running i=Completed0+x1 c=running+x1 d=running+x1", story.starts("c").starts("d").shown());
    assertTrue(story.events.contains("SandboxChanged: Pod sandbox changed, it will be killed and re-created."));
  }

  @Test
  void without_its_sandbox_a_pod_that_never_restarts_ends() {
    var story = Story.single("Never").sandboxed().starts("c").receives(new Signal.SandboxLost()).exits("c", 137);
    assertEquals("Failed c=Error137", story.shown());
    assertTrue(story.asked().endsWith("halt c 30, clear"));
  }

  @Test
  void what_the_node_does_not_take_has_failed_before_it_ran() {
    var story = Story.single("Always").receives(new Signal.PodRejected("OutOfcpu", "too much"));
    assertEquals("{\"phase\":\"Failed\",\"reason\":\"OutOfcpu\",\"message\":\"Pod was rejected: too much\","
        + "\"startTime\":\"2026-11-21T22:00:00Z\"}",
        story.status().toString());
    assertEquals(List.of("! OutOfcpu: too much"), story.events);
    var step = PodStateMachine.on(
        PodRun.fresh(RunSpec.of(Pod.of(story.pod)), story.now),
        new Signal.PodRejected("OutOfcpu", "too much"), story.now);
    assertEquals(story.run(), step.run());
    assertEquals(2, step.actions().size());
  }

  @Test
  void what_is_evicted_has_a_second_to_end() {
    var story = Story.single("Always").sandboxed().starts("c");
    story.asked();
    assertEquals("halt c 1", story.receives(new Signal.PodRejected("Evicted", "low on memory")).asked());
    assertEquals("True TerminationByKubelet low on memory", story.condition("DisruptionTarget"));
    assertEquals("False Evicted low on memory", story.condition("Ready"));
    assertEquals("Failed c=Error137", story.exits("c", 137).shown());
    assertEquals("Evicted low on memory",
        story.status().path("reason").asText() + " " + story.status().path("message").asText());
    assertFalse(story.run().isRemovable());
  }

  @Test
  void a_preempted_pod_gets_its_grace_period_up_to_the_limit() {
    var story = Story.single("Always").sandboxed().starts("c");
    story.asked();
    assertEquals("halt c 30", story.receives(new Signal.PodRejected("Preempting", "", Duration.ofHours(1))).asked());
    assertEquals("halt c 7", story.receives(new Signal.PodRejected("Preempting", "", Duration.ofSeconds(7))).asked());
    assertTrue(story.condition("DisruptionTarget").startsWith("True TerminationByKubelet Pod was preempted"));
    assertEquals("Failed c=Completed0", story.exits("c", 0).shown());
  }

  @Test
  void an_ephemeral_container_joins_a_pod_that_runs() {
    var story = Story.single("Always").sandboxed().starts("c");
    story.asked();
    story.pod.withObjectProperty("spec").set("ephemeralContainers", Story.json("[{'name': 'e', 'image': 'busybox'}]"));
    assertEquals("fetch e", story.receives(new Signal.SpecChanged(RunSpec.of(Pod.of(story.pod)))).asked());
    assertEquals("running", story.starts("e").ephemeral());
    assertEquals("True", story.condition("Ready"));
    assertEquals("Completed0", story.exits("e", 0).ephemeral());
    assertEquals("begin e 0", story.after(60).asked());
    assertEquals("Running c=running+", story.shown());
  }

  @Test
  void an_ephemeral_container_ends_with_the_pod() {
    var story = Story.of("{'restartPolicy': 'Never', 'containers': [{'name': 'c'}],"
        + " 'ephemeralContainers': [{'name': 'e'}]}").sandboxed().starts("c").starts("e").exits("c", 0);
    assertTrue(story.asked().endsWith("halt e 30"));
    assertEquals("Succeeded c=Completed0", story.exits("e", 137).shown());
  }

  @Test
  void a_container_has_run_since_before_its_post_start_hook() {
    var story = Story.single("Always").sandboxed().receives(new Signal.ImagePulled("c", Optional.empty()))
        .receives(new Signal.PostStartBegan("c")).after(20);
    assertEquals("Pending c=ContainerCreating", story.shown());
    assertEquals("Started: Started container c", story.events.getLast());

    story.events.clear();
    story.starts("c");
    assertEquals(Story.START.toString(), story.status().at("/containerStatuses/0/state/running/startedAt").asText());
    assertEquals(List.of(), story.events);
  }
}
