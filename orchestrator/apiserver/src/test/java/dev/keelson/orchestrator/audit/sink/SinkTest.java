package dev.keelson.orchestrator.audit.sink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Batching;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Mode;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Throttling;
import dev.keelson.orchestrator.audit.sink.SinkSettings.Truncation;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SinkTest {
  private static final Throttling UNLIMITED = new Throttling(false, 1, 1);

  private final AuditMetrics metrics = new AuditMetrics();
  private final List<List<String>> batches = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> sending = new CompletableFuture<>();
  /** The backend hangs until this says whether it works. */
  private final CompletableFuture<Boolean> works = new CompletableFuture<>();

  private Sink start(Mode mode, Batching batching, Truncation truncation) {
    return Sink.start(new Backend() {
      @Override
      public String name() {
        return "log";
      }

      @Override
      public byte[] encode(JsonNode event) {
        return event.toString().getBytes(UTF_8);
      }

      @Override
      public void send(List<byte[]> events) throws IOException {
        sending.complete(true);
        if (!works.join()) {
          throw new IOException("No space left on device");
        }
        batches.add(events.stream().map(event -> new String(event, UTF_8)).toList());
      }

      @Override
      public void close() {}
    }, new SinkSettings(mode, batching, truncation), metrics, InstantSource.fixed(Instant.EPOCH));
  }

  private static ObjectNode event(int number) {
    return JsonNodeFactory.instance.objectNode().put("n", number);
  }

  private static void finish(Sink sink) throws InterruptedException {
    sink.flush();
    sink.awaitFlushed(Duration.ofMinutes(2));
  }

  @Test
  void a_backend_that_hangs_blocks_nobody_and_each_drop_is_counted() throws Exception {
    var sink = start(Mode.BATCH, new Batching(3, 2, Duration.ZERO, UNLIMITED), Truncation.OFF);
    assertTrue(sink.accept(event(0)) && sending.join());
    assertTrue(IntStream.range(1, 10).allMatch(number -> sink.accept(event(number))));
    assertEquals(6, metrics.dropCounter("buffered").sum());
    works.complete(true);
    finish(sink);
    assertEquals("[[{\"n\":0}], [{\"n\":1}, {\"n\":2}], [{\"n\":3}]]", batches.toString());
  }

  @Test
  void the_queue_is_also_bounded_by_bytes() throws Exception {
    var sink = start(Mode.BATCH, Batching.IMMEDIATE, Truncation.OFF);
    assertTrue(sink.accept(event(0)) && sending.join());
    var large = event(1).put("requestObject", "x".repeat(EventQueue.BYTES_MAX / 5));
    assertTrue(IntStream.range(0, 6).allMatch(_ -> sink.accept(large)));
    assertEquals(2, metrics.dropCounter("buffered").sum());
    works.complete(false);
    finish(sink);
    assertEquals(5, metrics.dropCounter("log").sum());
  }

  @Test
  void a_full_disk_fails_a_request_only_in_the_strict_mode() throws Exception {
    works.complete(false);
    for (var mode : Mode.values()) {
      var sink = start(mode, Batching.IMMEDIATE, Truncation.OFF);
      assertEquals(mode != Mode.BLOCKING_STRICT, sink.accept(event(0)));
      finish(sink);
    }
    assertEquals(3, metrics.dropCounter("log").sum());
  }

  @Test
  void a_blocking_sink_returns_when_the_event_is_stored() throws Exception {
    var sink = start(Mode.BLOCKING, Batching.IMMEDIATE, Truncation.OFF);
    var seen = CompletableFuture.supplyAsync(() -> sink.accept(event(0)) ? batches.size() : -1,
        Thread::startVirtualThread);
    assertTrue(sending.join());
    assertFalse(seen.isDone());
    works.complete(true);
    assertEquals(1, seen.join());
    finish(sink);
  }

  @Test
  void large_events_lose_their_objects_and_a_stop_sends_what_waits() throws Exception {
    works.complete(true);
    var sink = start(Mode.BATCH, new Batching(9, 9, Duration.ofDays(1), UNLIMITED), new Truncation(true, 99, 999));
    assertTrue(sink.accept(event(0).put("responseObject", "x".repeat(100))));
    assertTrue(sink.accept(event(1).put("requestURI", "x".repeat(100))));
    finish(sink);
    assertEquals(List.of(List.of("{\"n\":0,\"annotations\":{\"audit.k8s.io/truncated\":\"true\"}}")), batches);
    assertEquals(1, metrics.dropCounter("truncate").sum());
  }

  @Test
  void batches_beyond_the_burst_are_delayed() {
    var throttle = new Throttle(new Throttling(true, 10, 2));
    assertEquals(List.of(0L, 0L, 100L, 100L, 0L), IntStream.of(0, 0, 0, 100, 900)
        .mapToObj(millis -> throttle.take(Instant.ofEpochMilli(millis)).toMillis()).toList());
  }
}
