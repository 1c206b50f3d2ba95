package dev.keelson.orchestrator.endpoint.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Builds a list or table in memory without exhausting the heap, which would crash the server. It reads the objects in
 * batches and limits only the response, because a row is small however large its object is.
 *
 * @param present builds the response for one batch
 */
record BoundedList<T>(long heapBytes, ToIntFunction<T> jsonBytes, Function<List<T>, JsonNode> present) {
  private static final int BATCH_BYTES = 4 << 20;
  /** Trees and the encoded response together take several times the size of the JSON. */
  private static final int HEAP_SHARE = 10;

  JsonNode of(Iterable<T> objects) {
    var rest = objects.iterator();
    var list = present.apply(nextBatch(rest));
    long bytes = rest.hasNext() ? JsonText.compact(items(list)).length : 0;
    while (rest.hasNext()) {
      var more = items(present.apply(nextBatch(rest)));
      bytes += JsonText.compact(more).length;
      if (bytes > heapBytes / HEAP_SHARE) {
        throw Refusals.tooLarge(("the list has more than %d MiB, which is the limit in this format; read it in smaller"
            + " pages (limit, or kubectl's --chunk-size), or select fewer objects")
            .formatted((heapBytes / HEAP_SHARE) >> 20));
      }
      items(list).addAll(more);
    }
    return list;
  }

  /** Takes as many objects as are converted at once. */
  List<T> nextBatch(Iterator<T> objects) {
    var batch = new ArrayList<T>();
    long bytes = 0;
    while (bytes < BATCH_BYTES && objects.hasNext()) {
      batch.add(objects.next());
      bytes += jsonBytes.applyAsInt(batch.getLast());
    }
    return batch;
  }

  private static ArrayNode items(JsonNode list) {
    return (ArrayNode) list.required(list.has("rows") ? "rows" : "items");
  }
}
