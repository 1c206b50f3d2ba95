package dev.keelson.orchestrator.operations.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.operations.backup.file.Manifest;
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

  @Test
  void the_manifest_of_an_earlier_release_opens() {
    var json = """
        {"cluster": "c", "storeClusterId": "1", "time": "2027-01-01T00:00:00Z", "revision": 4, "version": "0.2.0",
         "server": "m1", "reason": "manual", "tokenId": ""}""";
    assertEquals(0, Records.decode(json.getBytes(UTF_8), Manifest.class).orElseThrow().volumesSince());
  }
}
