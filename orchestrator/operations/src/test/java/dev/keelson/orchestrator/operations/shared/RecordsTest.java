package dev.keelson.orchestrator.operations.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecordsTest {
  record Sample(List<String> items, Map<String, String> labels) {}

  private static Optional<Sample> decode(String json) {
    return Records.decode(json.replace('\'', '"').getBytes(UTF_8), Sample.class);
  }

  @Test
  void a_null_is_malformed_wherever_it_stands() {
    assertEquals(Optional.of(new Sample(List.of("a"), Map.of())), decode("{'items': ['a'], 'labels': {}}"));
    assertEquals(Optional.empty(), decode("{'items': null, 'labels': {}}"));
    assertEquals(Optional.empty(), decode("{'items': [null], 'labels': {}}"));
    assertEquals(Optional.empty(), decode("{'items': [], 'labels': {'a': null}}"));
  }
}
