package dev.keelson.orchestrator.controller.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.UpdateBatcher;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PodListenerTest {
  @Test
  void a_pod_that_stops_serving_does_not_wait_for_other_changes() {
    assertEquals(List.of(100L), delaysInBurst(true, "True", "False"));
  }

  @Test
  void other_changes_wait_during_a_burst() {
    assertEquals(List.of(1_000L), delaysInBurst(true, "False", "True"));
    assertEquals(List.of(1_000L), delaysInBurst(false, "True", "False"));
  }

  @Test
  void an_unchanged_pod_wakes_no_service() {
    assertEquals(List.of(), delaysInBurst(true, "True", "True"));
  }

  private static List<Long> delaysInBurst(boolean routes, String readyBefore, String readyAfter) {
    var gathering = new UpdateBatcher(() -> Instant.EPOCH);
    for (int i = 0; i < 100; i++) {
      var _ = gathering.delay(ObjectKey.of("other" + i), Duration.ZERO);
    }
    var delays = new Delays(new ArrayList<>());
    new PodListener(delays, new Lister<>(Service.TYPE, new OneService()), gathering, routes)
        .changed(pod(readyBefore), pod(readyAfter));
    return delays.millis();
  }

  private static Optional<Pod> pod(String ready) {
    return Optional.of(Pod.of(Yaml.object("""
        metadata: {name: web-1, namespace: shop, labels: {app: web}}
        status: {conditions: [{type: Ready, status: '%s'}]}
        """.formatted(ready))));
  }

  private static final class OneService implements Indexer {
    @Override
    public Optional<ObjectNode> get(ObjectKey key) {
      throw new UnsupportedOperationException();
    }

    @Override
    public List<ObjectNode> all() {
      return List.of(Yaml.object("{metadata: {name: web, namespace: shop}, spec: {selector: {app: web}}}"));
    }

    @Override
    public List<ObjectNode> inNamespace(String namespace) {
      return all();
    }

    @Override
    public List<ObjectNode> controlledBy(String ownerUid) {
      return List.of();
    }
  }

  private record Delays(List<Long> millis) implements Sources {
    @Override
    public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {}

    @Override
    public void on(ResourceType type, Listener listener) {}

    @Override
    public void unwatch(ResourceType type) {}

    @Override
    public void enqueue(ObjectKey key) {
      millis.add(0L);
    }

    @Override
    public void enqueueAfter(ObjectKey key, Duration delay) {
      millis.add(delay.toMillis());
    }

    @Override
    public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {}
  }
}
