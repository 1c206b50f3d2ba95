package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class PodLifecycleTest {
  private final List<String> reported = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();
  private final PodLifecycle<TestPod> lifecycle = new PodLifecycle<>(
      new Timers(Instant.EPOCH), _ -> new FragileRuntime(), (key, _) -> reported.add(key.name()));

  private static final class TestPod extends TrackedPod {
    TestPod(Pod pod, PodRun run) {
      super(pod, run);
    }
  }

  /** Each method fails for the pod that has its name. */
  private final class FragileRuntime implements PodRuntime<TestPod> {
    private static void failFor(String name, Pod pod) {
      if (ObjectKey.of(pod).name().equals(name)) {
        throw new IllegalStateException(name);
      }
    }

    @Override
    public Optional<TestPod> track(Pod pod, PodRun run) {
      failFor("track", pod);
      return Optional.of(new TestPod(pod, run));
    }

    @Override
    public void adopt(TestPod tracked) {}

    @Override
    public void act(TestPod tracked, Action action) {
      failFor("act", tracked.pod());
    }

    @Override
    public void podUpdated(TestPod tracked) {}

    @Override
    public Optional<PendingResize> admitResize(TestPod tracked, Pod resized) {
      return Optional.empty();
    }

    @Override
    public void resize(TestPod tracked, ResizePlan plan, Consumer<ResizeResult> done) {}

    @Override
    public void podDeleted(TestPod tracked) {}

    @Override
    public void syncFailed(Pod pod, RuntimeException cause) {
      failed.add(ObjectKey.of(pod).name());
    }

    @Override
    public List<String> hostAddresses(TestPod tracked) {
      failFor("addresses", tracked.pod());
      return List.of("10.0.0.1");
    }
  }

  private void change(String name, int version) {
    change(name, version, "{}");
  }

  private void change(String name, int version, String status) {
    var pod = FakeApi.json(("{'metadata': {'name': '%1$s', 'namespace': 'ns',"
        + " 'uid': '%1$s', 'resourceVersion': '%2$d'}, 'spec': {'containers': [{'name': 'c', 'image': 'i'}]},"
        + " 'status': %3$s}").formatted(name, version, status));
    lifecycle.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
  }

  @Test
  void a_failure_with_one_pod_holds_up_no_other() {
    List.of("track", "act", "addresses", "bystander").forEach(name -> change(name, 1));
    lifecycle.flush();
    assertEquals(List.of("track", "act", "addresses"), failed);
    assertEquals(List.of("act", "bystander"), reported);
  }

  @Test
  void the_status_is_written_again_when_the_store_has_gone_back_in_time() {
    change("p", 10);
    lifecycle.flush();
    change("p", 20);
    lifecycle.flush();
    assertEquals(List.of("p"), reported);

    change("p", 15);
    lifecycle.flush();
    assertEquals(List.of("p", "p"), reported);
  }

  @Test
  void the_status_is_written_again_when_an_older_write_arrives_after_it() {
    var current = "{'containerStatuses': [{'name': 'c', 'restartCount': 0, 'state': {'waiting': {}}}]}";
    var older = "{'containerStatuses': [{'name': 'c', 'restartCount': 0, 'state': {'terminated': {}}}]}";
    change("p", 1);
    lifecycle.flush();
    change("p", 2, older); // in order: the report is still on its way
    change("p", 3, current);
    lifecycle.flush();
    assertEquals(List.of("p"), reported);

    change("p", 4, older);
    lifecycle.flush();
    change("p", 5, current);
    lifecycle.flush();
    assertEquals(List.of("p", "p"), reported);
  }
}
