package dev.keelson.agent.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.spec.ContainerSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules for init containers and sidecars that apply after a restart of the agent, and when a pod terminates. */
final class InitContainersTest {
  private static final String SPEC = """
      {'initContainers': [{'name': 'i'}, {'name': 's', 'restartPolicy': 'Always', 'lifecycle': {'preStop': {}}},
                          {'name': 't', 'restartPolicy': 'Always'}],
       'containers': [{'name': 'c', 'lifecycle': {'preStop': {}}}, {'name': 'd'}]}""";

  private static Story found(String... names) {
    var story = Story.of(SPEC).sandboxed().receives(new Signal.ContainersFound(Set.of(names)));
    assertEquals("prepare, fetch i", story.asked());
    return story;
  }

  private static String pulled(Story story, String container) {
    return story.receives(new Signal.ImagePulled(container, Optional.empty())).asked();
  }

  private static List<String> names(List<ContainerSpec> containers) {
    return containers.stream().map(ContainerSpec::name).toList();
  }

  @Test
  void an_init_container_counts_as_completed_beside_a_running_main_container() {
    var story = found("d");
    assertEquals("fetch s", pulled(story, "i"));
    assertEquals("Pending i=Completed0+ s=PodInitializing t=PodInitializing c=PodInitializing d=PodInitializing",
        story.shown());
    assertEquals("begin s 0", pulled(story, "s"));
  }

  @Test
  void a_running_sidecar_does_not_prove_that_init_containers_have_completed() {
    assertEquals("begin i 0", pulled(found("s"), "i"));
  }

  @Test
  void an_init_container_that_still_runs_is_adopted() {
    assertEquals("begin i 0", pulled(found("i", "c"), "i"));
  }

  @Test
  void init_containers_run_again_in_a_new_sandbox() {
    var story = found("c").receives(new Signal.SandboxLost()).sandboxed();
    assertEquals("prepare, fetch i, begin i 0", pulled(story, "i"));
  }

  @Test
  void only_the_hooks_of_sidecars_begin_early() {
    assertEquals(List.of("s"), names(PodStateMachine.earlyPreStopHooks(Story.of(SPEC).run())));
  }

  @Test
  void the_sidecars_of_a_force_deleted_pod_are_stopped_last() {
    assertEquals(List.of(List.of("i", "c", "d"), List.of("s", "t")),
        PodStateMachine.forcedStopOrder(Story.of(SPEC).run()).stream().map(InitContainersTest::names).toList());
  }
}
