package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restart policies and rules of single containers. */
final class RestartRulesTest {
  private static String rule(String action, String operator, int code) {
    return "'restartPolicyRules': [{'action': '%s', 'exitCodes': {'operator': '%s', 'values': [%d]}}]"
        .formatted(action, operator, code);
  }

  private static Story running(String podPolicy, String fields) {
    var story = Story.of("{'restartPolicy': '%s', 'containers': [{'name': 'c', %s}]}".formatted(podPolicy, fields));
    story.sandboxed().starts("c").asked();
    return story;
  }

  @ParameterizedTest
  @CsvSource({"Always, Never, 1, clear", "Always, OnFailure, 0, clear", "Never, OnFailure, 1, fetch c",
      "Never, Always, 0, fetch c"})
  void the_policy_of_a_container_overrides_that_of_its_pod(String pod, String own, int code, String expected) {
    assertEquals(expected, running(pod, "'restartPolicy': '" + own + "'").exits("c", code).asked());
  }

  @ParameterizedTest
  @CsvSource({"In, 42, fetch c", "In, 1, clear", "NotIn, 42, clear", "NotIn, 0, fetch c"})
  void a_rule_restarts_on_its_exit_codes(String operator, int code, String expected) {
    var story = running("Never", "'restartPolicy': 'Never', " + rule("Restart", operator, 42));
    assertEquals(expected, story.exits("c", code).asked());
    assertEquals(expected, story.resumed().asked());
  }

  @Test
  void a_rule_applies_to_a_container_that_was_killed_for_its_probe() {
    var story = running("Never", "'restartPolicy': 'Never', " + rule("Restart", "In", 137));
    story.receives(new Signal.ProbeFailed("c", "liveness", "no", Optional.empty()));
    assertEquals("halt c 30, fetch c", story.exits("c", 137).asked());
  }

  @Test
  void an_init_container_that_never_restarts_fails_its_pod() {
    var story = Story.of(
        "{'initContainers': [{'name': 'i', 'restartPolicy': 'Never'}], 'containers': [{'name': 'c'}]}");
    assertEquals("Failed i=Error1 c=PodInitializing", story.sandboxed().starts("i").exits("i", 1).shown());
  }

  @Test
  void a_lost_sandbox_is_replaced_for_the_containers_that_may_restart() {
    var story = Story.of("{'restartPolicy': 'Never', 'containers': [{'name': 'c', 'restartPolicy': 'Always'},"
        + " {'name': 'd'}]}").sandboxed().starts("c").starts("d");
    story.receives(new Signal.SandboxLost()).asked();
    assertEquals("prepare, fetch c", story.exits("c", 137).exits("d", 137).sandboxed().asked());
  }

  /** The sidecar s restarts everything with code 88. The container d has completed. */
  private static Story gang() {
    var story = Story.of("{'restartPolicy': 'Never', 'initContainers': [{'name': 'i'}, {'name': 's', 'restartPolicy':"
        + " 'Always', " + rule("RestartAllContainers", "In", 88) + "}], 'containers': [{'name': 'c'}, {'name': 'd'}]}");
    startAll(story.sandboxed()).exits("d", 0).asked();
    return story;
  }

  private static Story startAll(Story story) {
    return story.starts("i").exits("i", 0).starts("s").starts("c").starts("d");
  }

  @Test
  void all_containers_are_killed_and_start_again_in_order_in_the_same_sandbox() {
    var story = gang();
    assertEquals("False", story.condition(RestartAll.CONDITION));
    assertEquals("kill c", story.exits("s", 88).asked());
    assertEquals("True RestartAllContainersStarted container exited with restart policy rule",
        story.condition(RestartAll.CONDITION));

    assertEquals("fetch i", story.exits("c", 137).asked());
    assertEquals("False", story.condition(RestartAll.CONDITION));
    assertEquals("True", story.condition("Initialized"));
    assertEquals("Pending i=ContainerCreating s=RestartingAllContainers c=RestartingAllContainers"
        + " d=RestartingAllContainers", story.shown());

    assertEquals("Running i=Completed0+x1 s=running+x1 c=running+x1 d=running+x1", startAll(story).shown());
    assertEquals(88, story.status().at("/initContainerStatuses/1/lastState/terminated/exitCode").asInt());
  }

  @Test
  void another_exit_code_restarts_only_the_sidecar() {
    assertEquals("fetch s", gang().exits("s", 1).asked());
  }

  @Test
  void repeated_restarts_of_all_containers_back_off() {
    var story = startAll(gang().exits("s", 88).exits("c", 137));
    story.asked();
    assertEquals("kill c, kill d", story.exits("s", 88).exits("c", 137).exits("d", 137).asked());
    assertEquals(Optional.of(story.now.plusSeconds(10)), story.run().wakeAt());
    assertEquals("", story.after(9).asked());
    assertEquals("fetch i", story.after(1).asked());
  }

  @Test
  void a_new_agent_continues_the_restart_at_each_step() {
    var story = gang().exits("s", 88);
    assertEquals("kill c", story.resumed().asked());
    assertEquals("fetch i", story.exits("c", 137).resumed().asked());
    assertEquals("", story.starts("i").resumed().asked());
    assertEquals("fetch s", story.exits("i", 0).resumed().asked());
    assertEquals("fetch c, fetch d", story.starts("s").resumed().asked());
  }

  @Test
  void an_init_container_that_fails_the_second_time_fails_the_pod() {
    var story = gang().exits("s", 88).exits("c", 0).starts("i").exits("i", 1);
    assertEquals(PodPhase.FAILED, story.run().phase());
    assertEquals("False PodFailed", story.condition(RestartAll.CONDITION));
  }

  @Test
  void a_pod_that_is_deleted_does_not_restart() {
    assertEquals("kill c, clear", gang().exits("s", 88).deleted(30).exits("c", 137).asked());
  }
}
