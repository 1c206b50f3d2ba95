package dev.keelson.orchestrator.client.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ElectionTest {
  private static final ObjectKey KEY = new ObjectKey("kube-system", "work");
  private static final ElectionTimes QUICK =
      new ElectionTimes(Duration.ofSeconds(3), Duration.ofSeconds(2), Duration.ofMillis(50));

  private final BlockingQueue<String> news = new LinkedBlockingQueue<>();

  /** A lease must not end because the machine is slow, so time passes by the clock's readings: renewals need some. */
  private final AtomicLong millis = new AtomicLong();

  @TempDir
  private Path directory;

  @Test
  void one_leads_renews_and_is_followed_when_it_leaves_or_is_driven_out() throws Exception {
    try (var api = LiveApi.start(directory)) {
      var first = stand(api, "first");
      assertEquals("first leads", next());
      try (var _ = stand(api, "second")) {
        awaitRenewals(api.admin(), 2);
        assertTrue(news.isEmpty(), "the first still leads");
        first.close();
        assertEquals("first rests", next());
        assertEquals("second leads", next());

        api.admin().patch(ResourceTypes.LEASES, KEY, Patch.merge(Yaml.object("""
            spec: {holderIdentity: usurper, leaseDurationSeconds: 1}
            """)));
        assertEquals("second rests", next());
        var _ = millis.addAndGet(2_000);
        assertEquals("second leads", next(), "the usurper does not renew");
      }
    }
  }

  @Test
  void a_leader_that_cannot_work_gives_the_lease_to_another() throws Exception {
    var fit = new AtomicBoolean(true);
    // The clock stands still, so the lease never expires.
    try (var api = LiveApi.start(directory);
        var _ = Election.start(api.admin(), KEY, "first", QUICK, () -> Instant.EPOCH, () -> work("first"), fit::get)) {
      assertEquals("first leads", next());
      try (var _ = Election.start(api.admin(), KEY, "second", QUICK, () -> Instant.EPOCH, () -> work("second"))) {
        fit.set(false);
        assertEquals("first rests", next());
        // On a slow machine the first may try once more before the second looks.
        for (var line = next(); !line.equals("second leads"); line = next()) {
          assertTrue(line.startsWith("first "), line);
        }
      }
    }
  }

  private Election stand(LiveApi api, String name) {
    return Election.start(api.admin(), KEY, name, QUICK, () -> Instant.ofEpochMilli(millis.incrementAndGet()),
        () -> work(name));
  }

  private AutoCloseable work(String name) {
    news.add(name + " leads");
    return () -> news.add(name + " rests");
  }

  private String next() throws InterruptedException {
    return String.valueOf(news.poll(30, TimeUnit.SECONDS));
  }

  /** Sees the lease in so many versions. */
  private static void awaitRenewals(ApiClient client, int count) {
    var version = client.list(ResourceTypes.LEASES, Selection.ALL).resourceVersion();
    try (var changes = client.watch(ResourceTypes.LEASES, Selection.ALL, version)) {
      for (int seen = 0; seen < count; seen++) {
        changes.next();
      }
    }
  }
}
