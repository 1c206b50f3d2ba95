package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.codec.encode.JsonText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Encodes a table or a list of metadata as JSON, one object at a time, so that its size is not limited by the heap.
 *
 * @param empty the response without objects, whose last member is the array for them
 * @param row converts an object to an element of that array
 */
record JsonRowsWriter(JsonNode empty, Function<Entry, JsonNode> row) {
  private static final byte[] END = {']', '}'};

  /** {@code first} must not be empty. */
  void write(List<Entry> first, Iterator<Entry> rest, OutputStream out) throws IOException {
    var frame = JsonText.compact(empty);
    out.write(frame, 0, frame.length - END.length);
    out.write(JsonText.compact(row.apply(first.getFirst())));
    append(first.listIterator(1), out);
    append(rest, out);
    out.write(JsonText.line(END));
  }

  private void append(Iterator<Entry> items, OutputStream out) throws IOException {
    while (items.hasNext()) {
      out.write(',');
      out.write(JsonText.compact(row.apply(items.next())));
    }
  }
}
