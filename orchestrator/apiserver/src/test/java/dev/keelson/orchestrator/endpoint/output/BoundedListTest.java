package dev.keelson.orchestrator.endpoint.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BoundedListTest {
  private static final int MIB = 1 << 20;

  /** Of objects of 1 MiB each, with a heap of 100 MiB. */
  private static JsonNode list(int count, String field, Function<Integer, String> item) {
    return new BoundedList<Integer>(100 * MIB, _ -> MIB, batch -> {
      assertTrue(batch.size() <= 4, batch::toString);
      var list = JsonNodeFactory.instance.objectNode();
      batch.stream().map(item).forEach(list.putArray(field)::add);
      return list;
    }).of(IntStream.range(0, count).boxed().toList());
  }

  @Test
  void a_table_of_large_objects_has_all_rows_in_order() {
    for (int count : List.of(0, 4, 5, 501)) {
      assertEquals(IntStream.range(0, count).mapToObj(String::valueOf).toList(),
          list(count, "rows", String::valueOf).required("rows").valueStream().map(JsonNode::asText).toList());
    }
  }

  @Test
  void a_response_above_a_tenth_of_the_heap_is_refused_with_the_remedy() {
    var large = "x".repeat(MIB);
    assertEquals(9, list(9, "items", _ -> large).required("items").size());
    var message = String.valueOf(assertThrows(Refusal.class, () -> list(11, "items", _ -> large)).getMessage());
    assertTrue(message.contains("more than 10 MiB") && message.contains("--chunk-size"), message);
  }
}
