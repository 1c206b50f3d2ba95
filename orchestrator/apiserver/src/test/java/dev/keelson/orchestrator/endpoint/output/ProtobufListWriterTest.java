package dev.keelson.orchestrator.endpoint.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import org.junit.jupiter.api.Test;

/** Lists whose objects come from the store itself. */
final class ProtobufListWriterTest {
  @Test
  void a_store_that_gives_no_objects_is_heard_of_before_anything_is_written() {
    var maps = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).find(GroupVersion.of("v1"), "configmaps")
        .orElseThrow();
    var metadata = JsonNodeFactory.instance.objectNode().put("resourceVersion", "7");
    Iterable<Entry> given = () -> {
      throw Refusals.expired("The resourceVersion for the provided list is too old.");
    };
    assertEquals(Reason.EXPIRED,
        assertThrows(Refusal.class, () -> new ProtobufListWriter(maps, metadata, given)).reason());
  }
}
