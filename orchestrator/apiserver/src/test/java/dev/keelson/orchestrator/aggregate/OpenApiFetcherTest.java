package dev.keelson.orchestrator.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.resource.GroupVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OpenApiFetcherTest {
  private static final GroupVersion VERSION = new GroupVersion("extra.example.com", "v1");

  private final Map<String, String> pages = new HashMap<>(Map.of("/openapi/v3",
      "{\"paths\": {\"apis/extra.example.com/v1\": {\"serverRelativeURL\": \"/openapi/v3/x?hash=ABC\"}}}"));

  private byte[] read(String path) throws IOException {
    var page = pages.get(path);
    if (page == null) {
      throw new IOException("no answer in time");
    }
    return page.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void a_document_that_could_not_be_read_is_asked_for_again() {
    var first = OpenApiFetcher.fetch(VERSION, this::read, Optional.empty());
    assertEquals("ABC", first.orElseThrow().hash());
    pages.put("/openapi/v2", "{\"paths\": {\"/apis/extra.example.com/v1/things\": {}}}");
    var second = OpenApiFetcher.fetch(VERSION, this::read, first).orElseThrow();
    assertTrue(second.v2().read().path("paths").has("/apis/extra.example.com/v1/things"));
  }
}
