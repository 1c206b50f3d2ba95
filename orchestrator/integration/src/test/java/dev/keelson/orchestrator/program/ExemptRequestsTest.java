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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An administrator may execute one read, so ten more may wait. */
final class ExemptRequestsTest {
  private static final String PATH = "/keelson/v1/held";

  @ParameterizedTest
  @ValueSource(strings = {"--enable-client-pacing=false", "--enable-priority-and-fairness=false"})
  @Timeout(120)
  void excess_requests_wait_and_health_checks_pass_them(String flag, @TempDir Path directory) throws Exception {
    var release = new CompletableFuture<Void>();
    try (var api = new AuditedApi(directory, "rules: [{level: None}]", "--max-requests-inflight=1", flag)) {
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

  @Test
  @Timeout(120)
  void without_fairness_other_users_have_a_limit_of_their_own_and_no_queue(@TempDir Path directory) throws Exception {
    var executing = new CompletableFuture<Void>();
    var release = new CompletableFuture<Void>();
    try (var api = new AuditedApi(directory, "rules: [{level: None}]", "--max-requests-inflight=1",
        "--enable-priority-and-fairness=false", "--authorization-mode=AlwaysAllow")) {
      api.routes().add("GET", PATH, call -> {
        executing.complete(null);
        release.join();
        call.replyBytes(200, "text/plain", new byte[0]);
      });
      var held = api.client.sendAsync(
          api.request("held", "bob", "GET " + PATH, "").build(), BodyHandlers.discarding());
      try {
        executing.get();
        assertEquals(429, api.send(api.request("other", "bob", "GET /version", "")).statusCode());
        assertEquals(200, api.send(api.request("admin", "alice", "GET /version", "")).statusCode());
        assertEquals(200, api.send(api.request("live", "bob", "GET /livez", "")).statusCode());
      } finally {
        release.complete(null);
      }
      assertEquals(200, held.get().statusCode());
    }
  }
}
