package dev.keelson.orchestrator.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.request.FakeCall;
import dev.keelson.orchestrator.request.RequestReader;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadlinesTest {
  private final Deadlines deadlines = new Deadlines();

  @AfterEach
  void close() {
    deadlines.close();
  }

  private static ApiCall call(FakeCall http) {
    return new ApiCall(http, RequestReader.read(http), User.ANONYMOUS, "id");
  }

  private void run(ApiCall call, Duration queued, Runnable request) {
    deadlines.run(call, Deadlines.limit(call), queued, request);
  }

  @ParameterizedTest
  @CsvSource({"1ms, PT0S", "60s, PT60S"})
  @Timeout(30)
  void a_request_without_end_is_interrupted_and_its_client_reported(String timeout, Duration queued) {
    var http = FakeCall.get("/api/v1/pods?timeout=" + timeout);
    var call = call(http);
    run(call, queued, () -> {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException late) {
        throw Refusals.internal("what is said now is heard by nobody");
      }
    });
    assertEquals(504, http.status());
    assertEquals(504, call.status());
    assertTrue(http.answer().contains("Timeout: request did not complete within the allotted timeout"), http.answer());
  }

  @Test
  void a_request_in_time_is_left_alone() {
    var http = FakeCall.get("/api/v1/pods?timeout=30s");
    run(call(http), Duration.ZERO, () -> call(http).replyBytes(200, "text/plain", new byte[0]));
    assertEquals(200, http.status());
    assertThrows(Refusal.class, () -> run(call(http), Duration.ZERO, () -> {
      throw Refusals.noSuchResource();
    }));
  }

  /** Else a few hundred clients who ask for lists and read none would take all places that there are for reads. */
  @Test
  @Timeout(60)
  void an_answer_that_nobody_reads_is_broken_off() throws IOException {
    var call = call(FakeCall.get("/api/v1/pods?timeout=1ms"));
    var answer = call.stream(200, "application/json");
    run(call, Duration.ZERO, () -> {
      try (answer) {
        answer.write(new byte[1 << 20]);
      } catch (IOException broken) {
        throw new UncheckedIOException(broken);
      }
    });
    assertEquals(200, call.status());
  }

  @ParameterizedTest
  @CsvSource({"soon,time: invalid duration \"soon\"", "30,time: missing unit in duration \"30\""})
  void what_is_no_duration_is_refused_in_gos_words(String timeout, String complaint) {
    var refusal = assertThrows(Refusal.class,
        () -> Deadlines.limit(call(FakeCall.get("/api/v1/pods?timeout=" + timeout))));
    assertEquals("invalid timeout specified in the request URL - " + complaint, refusal.text());
  }
}
