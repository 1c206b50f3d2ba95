package dev.keelson.acceptance.differential.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.acceptance.differential.kube.AcceptedDifference.Pair;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AcceptedDifferenceTest {
  @Test
  void the_manual_lists_exactly_the_accepted_differences() throws IOException {
    var manual = Path.of(System.getProperty("keelson.sources", ".."), "docs/reference/kubernetes.md");
    var rows = Files.readAllLines(manual).stream().dropWhile(line -> !line.startsWith("| difference |")).skip(2)
        .takeWhile(line -> line.startsWith("|")).map(line -> line.replaceFirst("\\| (.*?) \\|.*", "$1")).toList();
    assertEquals(Stream.of(AcceptedDifference.values()).map(AcceptedDifference::title).toList(), rows);
  }

  @Test
  void errors_may_come_in_another_order_but_none_may_be_missing() {
    assertTrue(agree(invalid("Required value", "Forbidden"), invalid("Forbidden", "Required value")));
    assertFalse(agree(invalid("Required value", "Forbidden"), invalid("Forbidden")));
  }

  @Test
  void only_the_value_of_an_internal_struct_is_ignored() {
    assertTrue(agree(invalid("Invalid value: {\"Name\":1}: why"), invalid("Invalid value: {\"name\":1}: why")));
    assertFalse(agree(invalid("Invalid value: {\"Name\":1}: why"), invalid("Invalid value: {\"name\":1}: other")));
    assertFalse(agree(invalid("Invalid value: {\"name\":1}: why"), invalid("Invalid value: {\"name\":2}: why")));
  }

  @Test
  void only_an_empty_list_passes_for_null() {
    assertTrue(agree(stored("{\"rules\": null}"), stored("{\"rules\": []}")));
    assertFalse(agree(stored("{\"rules\": null}"), stored("{\"rules\": [1]}")));
    assertFalse(agree(stored("{}"), stored("{\"rules\": []}")));
  }

  @Test
  void only_errors_of_addresses_with_leading_zeros_may_be_added() {
    var padded = "Invalid value: \"192.000.2.1\": must be a valid IP address";
    assertTrue(agree(stored("{}"), invalid(padded)));
    assertTrue(agree(invalid("Forbidden"), invalid(padded, "Forbidden")));
    assertFalse(agree(stored("{}"), invalid(padded, "Forbidden")));
    assertFalse(agree(stored("{}"), invalid(padded.replace("000", "0"))));
    assertFalse(agree(stored("{}"), invalid(padded.replace("000", "100"))));
  }

  @Test
  void an_extra_error_hides_neither_other_errors_nor_another_refusal() {
    Predicate<JsonNode> extra = cause -> cause.path("message").asText().equals("Forbidden");
    assertTrue(new Pair(stored("{}"), invalid("Forbidden")).withoutOurs(extra).agrees());
    assertFalse(new Pair(stored("{}"), invalid("Forbidden", "Required value")).withoutOurs(extra).agrees());
    assertFalse(new Pair(invalid("Required value"), invalid("Forbidden")).withoutOurs(extra).agrees());
    assertFalse(new Pair(invalid("Forbidden"), stored("{}")).withoutOurs(extra).agrees());
  }

  @Test
  void only_a_pod_that_stays_may_lack_the_mark_of_an_eviction() {
    var marked = "\"status\": {\"conditions\": [{\"reason\": \"EvictionByEvictionAPI\"}]}}";
    var unmarked = "\"status\": {}}";
    var deleted = "{\"metadata\": {\"deletionTimestamp\": \"TIME\"}, ";
    var difference = AcceptedDifference.REFUSED_EVICTION;
    assertTrue(difference.remove(new Pair(stored("{" + marked), stored("{" + unmarked))).agrees());
    assertFalse(difference.remove(new Pair(stored("{" + unmarked), stored("{" + marked))).agrees());
    assertFalse(difference.remove(new Pair(stored(deleted + marked), stored(deleted + unmarked))).agrees());
  }

  private static boolean agree(Answer real, Answer ours) {
    var pair = new Pair(real, ours);
    for (var difference : AcceptedDifference.values()) {
      pair = difference.remove(pair);
    }
    return pair.agrees();
  }

  private static Answer stored(String body) {
    return new Answer(200, List.of(), Json.parse(body));
  }

  private static Answer invalid(String... messages) {
    var body = Json.object();
    var causes = body.putObject("details").putArray("causes");
    Stream.of(messages).forEach(message -> causes.addObject().put("field", "spec").put("message", message));
    var texts = causes.valueStream().map(FieldErrors::text).toList();
    body.put("message", "Pod \"a\" is invalid: " + (texts.size() == 1 ? texts.getFirst() : texts.toString()));
    return new Answer(422, List.of(), body);
  }
}
