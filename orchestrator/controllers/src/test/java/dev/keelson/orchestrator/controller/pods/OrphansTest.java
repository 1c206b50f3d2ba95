package dev.keelson.orchestrator.controller.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OrphansTest {
  private final Pod pod = Pod.of(Yaml.object("metadata: {namespace: shop, name: web}"));
  private final Orphans<Pod> orphans = new Orphans<>(new Lister<>(Pod.TYPE, new Cache()));
  private Optional<ObjectNode> cached = Optional.empty();
  private Runnable afterNextRead = () -> { };

  @Test
  void an_orphan_is_listed_in_its_namespace_until_it_is_deleted() {
    create();
    assertEquals(List.of("web"), namesIn("shop"));
    assertEquals(List.of(), namesIn("other"));
    cached = Optional.empty();
    assertEquals(List.of(), namesIn("shop"));
  }

  @Test
  void an_orphan_that_is_created_again_during_a_query_is_found_by_the_next() {
    create();
    cached = Optional.empty();
    afterNextRead = this::create;
    var _ = namesIn("shop");
    assertEquals(List.of("web"), namesIn("shop"));
  }

  private void create() {
    cached = Optional.of(pod.tree());
    orphans.observe(pod);
  }

  private List<String> namesIn(String namespace) {
    return orphans.in(namespace).stream().map(Pod::name).toList();
  }

  private final class Cache implements Indexer {
    @Override
    public Optional<ObjectNode> get(ObjectKey key) {
      var read = cached;
      var informer = afterNextRead;
      afterNextRead = () -> { };
      informer.run();
      return read;
    }

    @Override
    public List<ObjectNode> all() {
      return cached.stream().toList();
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
}
