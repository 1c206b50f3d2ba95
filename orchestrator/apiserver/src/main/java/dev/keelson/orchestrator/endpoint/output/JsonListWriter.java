package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.resource.Resource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Encodes a list as JSON by concatenating its objects, which are already encoded. */
final class JsonListWriter {
  private final byte[] head;

  /** The kind and apiVersion with which each object begins, and which list items omit. */
  private final byte[] typePrefix;

  JsonListWriter(Resource resource, ObjectNode metadata) {
    var kind = resource.kind();
    var version = resource.version();
    this.head = bytes("{\"kind\":\"%s\",\"apiVersion\":\"%s\",\"metadata\":%s,\"items\":[".formatted(
        resource.listKind(), version, metadata));
    this.typePrefix = bytes("{\"kind\":\"%s\",\"apiVersion\":\"%s\",".formatted(kind, version));
  }

  void write(Iterable<Entry> items, OutputStream out) throws IOException {
    out.write(head);
    boolean first = true;
    for (var item : items) {
      if (!first) {
        out.write(',');
      }
      first = false;
      write(item.bytes(), out);
    }
    out.write(bytes("]}\n"));
  }

  private void write(byte[] item, OutputStream out) throws IOException {
    if (item.length > typePrefix.length
        && Arrays.equals(item, 0, typePrefix.length, typePrefix, 0, typePrefix.length)) {
      out.write('{');
      out.write(item, typePrefix.length, item.length - typePrefix.length);
    } else {
      out.write(item);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
