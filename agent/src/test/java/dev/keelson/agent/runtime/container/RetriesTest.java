package dev.keelson.agent.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.agent.runtime.cri.CriFailure;
import io.grpc.Status;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Each request takes as long as the retries may fail. */
final class RetriesTest {
  private int requests;
  private final Retries retries = new Retries(() -> Instant.EPOCH.plus(Retries.RETRY_TIMEOUT.multipliedBy(requests)));

  private void failWith(Status... statuses) throws CriFailure, InterruptedException {
    retries.untilSuccess("stop container c", () -> {
      if (++requests <= statuses.length) {
        throw new CriFailure(statuses[requests - 1].asRuntimeException());
      }
    });
  }

  @Test
  void it_gives_up_on_a_request_that_keeps_failing() {
    var failure = assertThrows(
        CriFailure.class, () -> failWith(Status.DEADLINE_EXCEEDED, Status.UNKNOWN.withDescription("busy")));
    assertEquals("busy", failure.text());
  }

  @Test
  void an_outage_of_the_runtime_does_not_count() throws Exception {
    failWith(Status.UNKNOWN, Status.UNAVAILABLE, Status.UNAVAILABLE, Status.UNKNOWN);
    assertEquals(5, requests);
  }

  @Test
  void an_object_that_does_not_exist_needs_no_retry() throws Exception {
    failWith(Status.NOT_FOUND);
    assertEquals(1, requests);
  }
}
