package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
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

  private final CompletableFuture<Void> executing = new CompletableFuture<>();
  private final CompletableFuture<Void> release = new CompletableFuture<>();

  @TempDir
  Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"--enable-client-pacing=false", "--enable-priority-and-fairness=false"})
  @Timeout(120)
  void excess_requests_wait_and_health_checks_pass_them(String flag) throws Exception {
    try (var api = start(flag)) {
      var statuses = Stream.generate(() -> sendHeld(api, "alice")).limit(12).toList();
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
  void without_fairness_other_users_have_a_limit_of_their_own_and_no_queue() throws Exception {
    try (var api = start("--enable-priority-and-fairness=false", "--authorization-mode=AlwaysAllow")) {
      var held = sendHeld(api, "bob");
      try {
        executing.get();
        assertEquals(429, api.send(api.request("other", "bob", "GET /version", "")).statusCode());
        assertEquals(200, api.send(api.request("admin", "alice", "GET /version", "")).statusCode());
        assertEquals(200, api.send(api.request("live", "bob", "GET /livez", "")).statusCode());
      } finally {
        release.complete(null);
      }
      assertEquals(200, held.get());
    }
  }

  private AuditedApi start(String... flags) throws Exception {
    var api = new AuditedApi(directory, "rules: [{level: None}]",
        Stream.concat(Stream.of("--max-requests-inflight=1"), Stream.of(flags)).toArray(String[]::new));
    api.routes().add("GET", PATH, call -> {
      executing.complete(null);
      release.join();
      call.replyBytes(200, "text/plain", new byte[0]);
    });
    return api;
  }

  /** Sends a request that executes until its release, and returns its status. */
  private static CompletableFuture<Integer> sendHeld(AuditedApi api, String user) {
    return api.client.sendAsync(api.request("held", user, "GET " + PATH, "").build(), BodyHandlers.discarding())
        .thenApply(HttpResponse::statusCode);
  }
}
