package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.StructShape;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Encodes a list as protobuf, piece by piece. The envelope starts with its length, so the objects are encoded twice,
 * unless there is enough memory to keep them.
 */
final class ProtobufListWriter {
  private static final StructShape LIST_META = Schema.load().type("meta/v1", "ListMeta").orElseThrow();
  private static final int METADATA = 1;

  private final Resource resource;
  private final EntryMessages messages;
  private final byte[] metadata;
  private final Iterable<Entry> items;
  private final long length;

  /** Computes the length in a first pass over the objects. Throws a Refusal if the store fails. */
  ProtobufListWriter(Resource resource, ObjectNode metadata, Iterable<Entry> items) {
    this.resource = resource;
    this.messages = new EntryMessages(resource);
    this.metadata = Protobuf.field(METADATA, JsonText.compact(metadata), LIST_META);
    this.items = items;
    long counted = this.metadata.length;
    for (var item : items) {
      counted += messages.length(item);
    }
    this.length = counted;
  }

  void write(OutputStream out) throws IOException {
    out.write(Protobuf.head(resource.version().toString(), resource.listKind(), length));
    out.write(metadata);
    for (var item : items) {
      out.write(messages.message(item));
    }
    out.write(Protobuf.tail());
  }
}
