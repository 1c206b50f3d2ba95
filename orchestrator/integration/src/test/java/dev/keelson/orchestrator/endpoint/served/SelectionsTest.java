package dev.keelson.orchestrator.endpoint.served;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.registry.ChangeLog;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.Stored;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SelectionsTest {
  private static final EntryDecoder DECODER = new EntryDecoder(FieldReader.NONE);

  /** As a webhook that converts, and is down. */
  private static final Versions DOWN = new Versions() {
    @Override
    public ObjectNode toStored(ObjectNode object) {
      throw Refusals.internal("down");
    }

    @Override
    public ObjectNode fromStored(ObjectNode object) {
      throw Refusals.internal("down");
    }

    @Override
    public List<ObjectNode> fromStored(List<ObjectNode> objects) {
      throw Refusals.internal("down");
    }
  };

  @ParameterizedTest
  @CsvSource({"a=b, '', true", "a=c, '', false", "a=b, metadata.name=x, true", "'', metadata.name=y, false"})
  void labels_and_names_are_known_without_converting(String labels, String fields, boolean taken) {
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.USUAL);
    var resource = registry.find(GroupVersion.of("autoscaling/v1"), "horizontalpodautoscalers").orElseThrow();
    var stored = registry.stored(resource);
    var store = new MemoryStore(true);
    var prefix = StoredObjects.prefix(stored);
    try (var cache = new WatchCache(store, prefix, DECODER, InstantSource.system())) {
      ChangeLog unrecorded = (_, transaction) -> transaction.apply(List.of());
      var served = new Served(resource, stored, DOWN, new StoredObjects(store, stored, unrecorded), cache);
      var json = "{\"metadata\":{\"name\":\"x\",\"labels\":{\"a\":\"b\"}}}".getBytes(StandardCharsets.UTF_8);
      var entry = DECODER.decode(new Stored(prefix + "default/x", json, 7));
      assertEquals(taken,
          Selections.accepts(served, LabelSelector.parse(labels), FieldSelector.parse(fields)).test(entry));
    }
  }
}
