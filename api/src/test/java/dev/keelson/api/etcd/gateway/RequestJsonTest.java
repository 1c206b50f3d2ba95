package dev.keelson.api.etcd.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.api.proto.etcd.WatchRequest;
import org.junit.jupiter.api.Test;

class RequestJsonTest {
  @Test
  void a_body_may_have_many_requests_but_not_a_million() throws BadJson {
    assertEquals(1_000, RequestJson.parseAll("{}".repeat(1_000).getBytes(UTF_8), WatchRequest.getDefaultInstance())
        .size());
    var brackets = "{}".repeat(1_000_000).getBytes(UTF_8);
    assertThrows(BadJson.class, () -> RequestJson.parseAll(brackets, WatchRequest.getDefaultInstance()));
  }
}
