package dev.keelson.orchestrator.endpoint.served;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.custom.Establishment;
import dev.keelson.orchestrator.fixture.Yaml;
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
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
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
    var registry = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
    var resource = registry.find(GroupVersion.of("autoscaling/v1"), "horizontalpodautoscalers").orElseThrow();
    var stored = registry.stored(resource);
    var store = new MemoryStore(true);
    var prefix = StoredObjects.prefix(stored);
    try (var cache = new WatchCache(store, prefix, DECODER, InstantSource.system())) {
      ChangeLog unrecorded = (_, transaction) -> transaction.apply(List.of());
      var served = new ServedVersion(resource, stored, DOWN, new StoredObjects(store, stored, unrecorded), cache);
      var json = "{\"metadata\":{\"name\":\"x\",\"labels\":{\"a\":\"b\"}}}".getBytes(StandardCharsets.UTF_8);
      var entry = DECODER.decode(new Stored(prefix + "default/x", json, 7));
      assertEquals(taken,
          Selections.accepts(served, LabelSelector.parse(labels), FieldSelector.parse(fields)).test(entry));
    }
  }

  @Test
  void watchers_share_the_conversion_of_an_object_for_their_selectors() {
    var definition = CustomResourceDefinition.of(Yaml.node("""
        spec:
          group: g
          names: {plural: things, kind: Thing}
          conversion: {strategy: Webhook}
          versions:
          - {name: v2, selectableFields: [{jsonPath: .a}], schema: {openAPIV3Schema: {properties: {a: {}}}}}
          - {name: v1, storage: true}
        """));
    var resources = CrdResources.resources(Establishment.of(definition, List.of(), "now"), Schema.load());
    var calls = new AtomicInteger();
    var versions = Versions.custom(resources.getFirst(), resources.getLast(), new Converter((_, _, _) -> {
      calls.incrementAndGet();
      return Yaml.node("{response: {result: {status: Success}, convertedObjects: [{apiVersion: g/v2, a: b}]}}");
    }, () -> "id"));
    var entry = DECODER.decode(new Stored("key", "{\"metadata\":{}}".getBytes(StandardCharsets.UTF_8), 7));
    var reader = Selections.fields(resources.getFirst());
    assertEquals(Map.of("a", "b"), versions.selectable(entry, reader));
    assertEquals(Map.of("a", "b"), versions.selectable(entry, reader));
    assertEquals(1, calls.get());
  }
}
