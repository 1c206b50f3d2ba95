package dev.keelson.orchestrator.endpoint.output;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.StructShape;

/** Encodes cached objects as protobuf, for resources that are returned as stored. */
record EntryMessages(String apiVersion, String kind, StructShape shape) {
  EntryMessages(Resource resource) {
    this(resource.version().toString(), resource.kind(), resource.shape());
  }

  /** Returns the object as a field of a list or an envelope. The caller must not modify the result. */
  byte[] message(Entry entry) {
    return entry.message(this::encoded);
  }

  int length(Entry entry) {
    return entry.messageLength(this::encoded);
  }

  private byte[] encoded(byte[] json) {
    return Protobuf.field(Protobuf.MESSAGE, json, shape);
  }

  /** Returns the object as a complete response, in its envelope. */
  byte[] enveloped(Entry entry) {
    return Protobuf.enveloped(apiVersion, kind, message(entry));
  }
}
