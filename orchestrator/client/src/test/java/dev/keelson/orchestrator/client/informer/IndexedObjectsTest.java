package dev.keelson.orchestrator.client.informer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.seeds.Seeds;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

final class IndexedObjectsTest {
  /** Has the interface's own implementations, which walk over all objects. */
  private record Unindexed(Indexer objects) implements Indexer {
    @Override
    public Optional<ObjectNode> get(ObjectKey key) {
      return objects.get(key);
    }

    @Override
    public List<ObjectNode> all() {
      return objects.all();
    }

    @Override
    public List<ObjectNode> inNamespace(String namespace) {
      return objects.inNamespace(namespace);
    }

    @Override
    public List<ObjectNode> controlledBy(String ownerUid) {
      return objects.controlledBy(ownerUid);
    }
  }

  @Seeds(20)
  void indexes_find_what_a_walk_finds_whenever_they_are_first_used(long seed) {
    var random = new Random(seed);
    var indexed = new IndexedObjects();
    var plain = new Unindexed(indexed);
    int firstQuery = random.nextInt(100);
    for (int step = 0; step < 500; step++) {
      var key = new ObjectKey("ns" + random.nextInt(2), "o" + random.nextInt(15));
      if (random.nextInt(4) == 0) {
        var _ = indexed.remove(key);
      } else {
        var service = Service.empty();
        service.editMetadata().setNamespace(key.namespace()).setName(key.name()).setUid("u" + random.nextInt(40))
            .setLabels(labels(random));
        service.editSpec().setSelector(labels(random));
        if (random.nextBoolean()) {
          service.editMetadata().editOwnerReferences()
              .add(OwnerReference.empty().setUid("owner").setController(random.nextBoolean()));
        }
        var _ = indexed.put(service.tree());
      }
      if (step >= firstQuery) {
        var labels = labels(random);
        same(plain.labelled(key.namespace(), labels), indexed.labelled(key.namespace(), labels));
        same(plain.selecting(key.namespace(), labels), indexed.selecting(key.namespace(), labels));
        same(plain.orphansIn(key.namespace()), indexed.orphansIn(key.namespace()));
        var uid = "u" + random.nextInt(40);
        assertEquals(plain.hasUid(uid), indexed.hasUid(uid));
        assertEquals(plain.size(), indexed.size());
      }
    }
  }

  private static void same(List<ObjectNode> expected, List<ObjectNode> found) {
    assertEquals(new HashSet<>(expected), new HashSet<>(found));
    assertEquals(expected.size(), found.size());
  }

  private static Map<String, String> labels(Random random) {
    var labels = new HashMap<String, String>();
    for (int i = random.nextInt(4); i > 0; i--) {
      labels.put("k" + random.nextInt(3), List.of("", "v").get(random.nextInt(2)));
    }
    return labels;
  }
}
