package dev.keelson.orchestrator.client.files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CatalogFollowerTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final List<Long> seconds = new ArrayList<>();

  @Test
  void a_failed_pass_is_retried_with_backoff_and_an_unchanged_catalog_causes_no_other() {
    var server = server((_, method, _) -> {
      if (method.getName().equals("list")) {
        return new ListResult(List.of(), "1");
      }
      throw new Unreachable("the watch broke", new IOException("reset"));
    });
    try (var follower = new CatalogFollower(server, workers)) {
      follower.start(_ -> {
        recordTime();
        if (seconds.size() <= 3) {
          throw new IOException("the disk is full");
        }
        return Optional.empty();
      });
      workers.advance(Duration.ofMinutes(1));
      assertEquals(List.of(0L, 1L, 3L, 7L), seconds);
    }
  }

  @Test
  void a_denied_list_ends_the_first_attempt_and_is_retried_after_a_minute() throws InterruptedException {
    var server = server((_, _, _) -> {
      recordTime();
      throw new Refusal(Reason.FORBIDDEN, "configmaps is forbidden");
    });
    try (var follower = new CatalogFollower(server, workers)) {
      follower.start(_ -> Optional.empty());
      workers.advance(Duration.ofMinutes(3));
      assertTrue(follower.awaitAttempt(Duration.ZERO));
      assertEquals(List.of(0L, 61L, 123L), seconds);
    }
  }

  private void recordTime() {
    seconds.add(Duration.ofNanos(workers.clock().monotonicNanos()).toSeconds());
  }

  private static ApiClient server(InvocationHandler handler) {
    return (ApiClient) Proxy.newProxyInstance(
        ApiClient.class.getClassLoader(), new Class<?>[] {ApiClient.class}, handler);
  }
}
