package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An administrator may execute one read, so ten more may wait. */
final class ExemptRequestsTest {
  private static final String PATH = "/keelson/v1/held";

  @Test
  @Timeout(120)
  void excess_requests_wait_and_health_checks_pass_them(@TempDir Path directory) throws Exception {
    var release = new CompletableFuture<Void>();
    try (var api = new AuditedApi(directory, "rules: [{level: None}]", "--max-requests-inflight=1",
        "--enable-client-pacing=false")) {
      api.routes().add("GET", PATH, call -> {
        release.join();
        call.replyBytes(200, "text/plain", new byte[0]);
      });
      List<CompletableFuture<Integer>> statuses = Stream.generate(() -> api.client
          .sendAsync(api.request("held", "alice", "GET " + PATH, "").build(), BodyHandlers.discarding())
          .thenApply(HttpResponse::statusCode)).limit(12).toList();
      try {
        assertEquals(429, CompletableFuture.anyOf(statuses.toArray(CompletableFuture[]::new)).get());
        assertEquals(200, api.send(api.request("live", "alice", "GET /livez", "")).statusCode());
      } finally {
        release.complete(null);
      }
      assertEquals(11, statuses.stream().filter(status -> status.join() == 200).count());
    }
  }
}
