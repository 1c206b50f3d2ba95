package dev.keelson.orchestrator.operations.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PodProgressTest {
  private static final String CREATING =
      "phase: Pending, containerStatuses: [{name: c, state: {waiting: {reason: ContainerCreating}}}]";

  private static String explain(String status, String... events) {
    var pod = Yaml.object("""
        {metadata: {name: p, namespace: n}, status: {%s},
         spec: {nodeName: n1, initContainers: [{name: side, restartPolicy: Always}, {name: setup}]}}
        """.formatted(status));
    var explanation = PodProgress.explain(Pod.of(pod), Stream.of(events).map(Yaml::object).map(Event::of).toList());
    return explanation.state() + " " + explanation.headline() + ": " + String.join(" ", explanation.details());
  }

  @Test
  void an_image_that_cannot_be_pulled_is_named() {
    assertEquals("BLOCKED The image ngnix cannot be pulled: not found", explain("""
        phase: Pending, containerStatuses: [{name: c, image: ngnix,
         state: {waiting: {reason: ErrImagePull, message: not found}}}]"""));
  }

  @Test
  void the_latest_event_tells_what_a_new_container_waits_for() {
    var mount = "{reason: FailedMount, message: no secret, lastTimestamp: '2026-01-01T00:00:01Z'}";
    var pull = "{reason: Pulling, message: nginx, lastTimestamp: '2026-01-01T00:00:02Z'}";
    assertEquals("BLOCKED A volume cannot be mounted: no secret", explain(CREATING, mount));
    assertEquals("WAITING n1 is pulling an image: nginx", explain(CREATING, pull, mount));
    assertEquals("WAITING n1 has not reported on this pod yet: The pod is assigned to this node.",
        explain("phase: Pending"));
  }

  @Test
  void a_volume_on_another_node_blocks_the_pod_until_it_is_attached() {
    var failed = "{reason: FailedAttachVolume, message: Multi-Attach error, lastTimestamp: '2026-01-01T00:00:01Z'}";
    var attached = "{reason: SuccessfulAttachVolume, lastTimestamp: '2026-01-01T00:00:02Z'}";
    assertEquals("BLOCKED A volume cannot be attached to n1: Multi-Attach error", explain(CREATING, failed));
    assertEquals("WAITING n1 is starting this pod: It prepares volumes, network and images.",
        explain(CREATING, failed, attached));
  }

  @Test
  void an_init_container_holds_the_pod_back_and_a_started_sidecar_does_not() {
    var statuses = "phase: Pending, initContainerStatuses: [{name: side, started: true, state: {running: {}}}, %s]";
    assertEquals("WAITING Init container setup is still running: The other containers start when it is done.",
        explain(statuses.formatted("{name: setup, started: true, state: {running: {}}}")));
    assertEquals("BLOCKED Init container setup keeps exiting: Container setup exited with code 3 (Error). Restarts: 2.",
        explain(statuses.formatted("""
            {name: setup, restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}},
             lastState: {terminated: {exitCode: 3, reason: Error}}}""")));
  }

  @Test
  void a_running_pod_is_fine_only_when_it_is_ready() {
    var status = "phase: Running, containerStatuses: [{ready: %s}], conditions: [{type: Ready, status: '%s'}]";
    var probe = "{reason: Unhealthy, message: status 500}";
    assertEquals("WAITING This pod is running, but is not ready: status 500",
        explain(status.formatted(false, "False"), probe));
    assertEquals("FINE This pod is running and ready: It runs on n1.", explain(status.formatted(true, "True"), probe));
  }
}
