package dev.keelson.orchestrator.value.frozen;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FrozenTreesTest {
  private static final ObjectMapper JACKSON = new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  private static final String ASCII = """
      {"texts": ["", "Aa", "BB", "k:{\\"ip\\":\\"1\\"}", "\\u00e9\\ud83d\\ude00\\b\\f\\n\\r\\t\\/\\\\"],
       "numbers": [0, -0, -1, 2147483648, -9223372036854775808, 9223372036854775808, 1.0, -0.0, 1e3, 2.5E-2],
       "others": [true, false, null, {}, [], [[]]], "Aa": 1, "BB": 2, "twice": {"a": 1, "b": 2, "a": 3},
       "order": [{"in": {"x": 1, "y": 2}}, {"in": {"y": 2, "x": 1}}]}""";

  private static ObjectNode parse(String json) {
    return FrozenTrees.parse(json.getBytes(UTF_8));
  }

  private static void assertLike(JsonNode expected, JsonNode frozen) {
    assertEquals(expected, frozen);
    assertEquals(frozen, expected);
    assertEquals(expected.hashCode(), frozen.hashCode());
    assertEquals(expected.toString(), frozen.toString());
  }

  @Test
  void trees_equal_those_of_jackson_in_content_order_and_hash() throws IOException {
    var wide = IntStream.range(0, 100).mapToObj(i -> "\"k%d\":%d".formatted(i % 90, i))
        .collect(Collectors.joining(",", "{", "}"));
    for (var json : List.of(ASCII, wide, "{\"é\\n\": \"日本😀\\t\"}", " { } ")) {
      var expected = (ObjectNode) JACKSON.readTree(json);

      assertLike(expected, parse(json));
      assertLike(expected, parse(json).deepCopy());
      assertLike(expected, FrozenTrees.freeze(expected));
    }
  }

  @Test
  void damaged_texts_are_read_or_rejected_as_by_jackson() {
    var random = new SplittableRandom(1);
    var letters = "{}[],:\"\\u0 1-+.eEtn\n\u0001".getBytes(UTF_8);
    int rejected = 0;
    for (int round = 0; round < 2_000; round++) {
      var json = ASCII.getBytes(UTF_8);
      json[random.nextInt(json.length)] = letters[random.nextInt(letters.length)];
      var expected = jackson(json);
      if (expected.isPresent()) {
        assertLike(expected.get(), FrozenTrees.parse(json));
        skip(json);
      } else {
        assertRejected(json);
        rejected++;
      }
    }
    assertTrue(rejected > 500 && rejected < 1_900, "rejected: " + rejected);
  }

  @Test
  void texts_that_are_cut_too_deep_or_not_utf_8_are_rejected() {
    IntStream.range(0, ASCII.length()).forEach(length -> assertRejected(ASCII.substring(0, length).getBytes(UTF_8)));
    assertRejected(("{\"a\":" + "[".repeat(1_000) + "]".repeat(1_000) + "}").getBytes(UTF_8));
    assertRejected(new byte[] {'{', '"', (byte) 0xc3, '"', ':', '1', '}'});
    assertRejected(new byte[] {'{', '}', 0});
    assertThrows(IllegalArgumentException.class, () -> parse("[]"));
  }

  @Test
  void equal_parts_of_different_trees_are_one_instance() throws IOException {
    var pod = "{\"name\": \"%s\", \"spec\": {\"containers\": [{\"image\": \"nginx\"}]}}";
    var first = parse(pod.formatted("a"));

    assertSame(first.get("spec"), parse(pod.formatted("b")).get("spec"));
    assertSame(first.get("spec"), FrozenTrees.freeze((ObjectNode) JACKSON.readTree(pod.formatted("c"))).get("spec"));
  }

  @Test
  void a_known_part_is_not_taken_for_one_that_begins_alike() {
    var json = "{\"part\":{\"text\":\"" + "x".repeat(100) + "\",\"last\":%s}}";
    for (var last : List.of("1", "1", "1", "2", "12", "1,\"more\":1", "1")) {
      assertEquals(json.formatted(last), parse(json.formatted(last)).toString());
    }
  }

  @Test
  void every_mutation_throws_and_works_on_a_copy() {
    var json = "{\"a\": {\"b\": 1}, \"list\": [{\"c\": 2}]}";
    var frozen = parse(json);
    List<Consumer<ObjectNode>> mutations = List.of(tree -> tree.put("x", 1), tree -> tree.remove("a"),
        tree -> tree.retain("a"), tree -> tree.remove(List.of("a")), ObjectNode::removeAll,
        tree -> tree.removeIf(JsonNode::isArray), tree -> tree.putIfAbsent("x", tree.nullNode()),
        tree -> tree.setAll(parse("{\"x\": 1}")), tree -> tree.withObjectProperty("x"),
        tree -> tree.withObjectProperty("a").put("b", 2), tree -> tree.withArrayProperty("list").add(1),
        tree -> tree.withArrayProperty("list").remove(0), tree -> tree.withObject("/list/0").put("c", 3),
        tree -> tree.properties().forEach(member -> member.setValue(tree.nullNode())),
        tree -> tree.properties().removeIf(_ -> true));
    for (var mutation : mutations) {
      assertThrows(UnsupportedOperationException.class, () -> mutation.accept(frozen));

      var copy = frozen.deepCopy();
      mutation.accept(copy);
      assertFalse(copy.equals(frozen));
    }
    assertEquals(json.replace(" ", ""), frozen.toString());
  }

  private static Optional<JsonNode> jackson(byte[] json) {
    try {
      return Optional.of(JACKSON.readTree(json));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static void assertRejected(byte[] json) {
    assertThrows(IllegalArgumentException.class, () -> FrozenTrees.parse(json), () -> new String(json, UTF_8));
    assertThrows(IllegalArgumentException.class, () -> skip(json), () -> new String(json, UTF_8));
  }

  private static void skip(byte[] json) {
    var cursor = new JsonCursor(json);
    cursor.skipValue();
    cursor.finish();
  }
}
