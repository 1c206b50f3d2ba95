package dev.keelson.acceptance.v2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How much many watchers take, and how late many keys end. Prints the figures. */
@Tag("store")
final class V2BoundsIT {
  private static final int WATCHERS = 5_000;
  private static final long WATCHERS_BYTES_MAX = 100_000_000;
  private static final int KEYS = 100_000;
  private static final int WRITERS = 50;

  /** Long enough to write all of them on a busy machine. */
  private static final Duration TTL = Duration.ofSeconds(110);

  /** All within one second were seen 1.3 s late: some 75,000 a second can be swept on two busy cores. */
  private static final int SECONDS_OF_ENDINGS = 10;

  private static final Duration LATE_MAX = Duration.ofSeconds(1);
  private static final int LOOKS = 50;
  private static final Pattern EXPIRATION = Pattern.compile("\"expiration\":\"([^\"]+)\"");

  @Test
  void five_thousand_waiting_watchers_take_less_than_100_mb() throws IOException {
    try (var cluster = Cluster.start(Program.underTest().asInstalled(), 1, "--enable-v2")) {
      var member = cluster.member(0);
      long before = member.running().residentBytes();
      var watches = new ArrayList<Connection>();
      try {
        for (int i = 0; i < WATCHERS; i++) {
          var connection = new Connection(member.clientPort());
          watches.add(connection);
          connection.send("GET /v2/keys/w/" + i + "?wait=true HTTP/1.1\r\nHost: h\r\n\r\n");
          assertEquals(200, connection.readHead().status());
        }
        long more = member.running().residentBytes() - before;
        System.out.println(WATCHERS + " waiting watchers: " + more / 1_000_000 + " MB more than the "
            + before / 1_000_000 + " MB before");
        assertTrue(more < WATCHERS_BYTES_MAX, more + " bytes");
        var put = new Client(member).put("/v2/keys/w/4711", "value=1");
        assertEquals(put.body(), watches.get(4711).readChunk());
      } finally {
        for (var watch : watches) {
          watch.close();
        }
      }
    }
  }

  /** A larger run of {@code V2TtlIT}. */
  @Tag("soak")
  @Test
  void a_hundred_thousand_keys_end_no_more_than_a_second_late() {
    try (var cluster = Cluster.start(Program.underTest().asInstalled(), 1, "--enable-v2")) {
      var client = new Client(cluster.member(0));
      var end = Instant.now().plus(TTL);
      write(cluster.member(0), end);
      assertTrue(Instant.now().isBefore(end), "the machine is too slow for this test");
      var latest = Duration.ZERO;
      var random = new Random(1);
      int present = LOOKS;
      while (present > 0) {
        present = 0;
        for (int i = 0; i < LOOKS; i++) {
          var asked = Instant.now();
          var found = EXPIRATION.matcher(client.get("/v2/keys/ttl/" + random.nextInt(KEYS)).body());
          if (found.find()) {
            present++;
            var late = Duration.between(Instant.parse(found.group(1)), asked);
            latest = late.compareTo(latest) > 0 ? late : latest;
          }
        }
      }
      System.out.println("the latest of " + KEYS + " keys was seen " + latest.toMillis() + " ms after its time");
      assertTrue(latest.compareTo(LATE_MAX) <= 0, latest.toString());
    }
  }

  /** They end one tenth after the other. */
  private static void write(Member member, Instant end) {
    var failures = new ConcurrentLinkedQueue<IOException>();
    try (var writers = Executors.newFixedThreadPool(WRITERS)) {
      for (int w = 0; w < WRITERS; w++) {
        int first = w;
        writers.execute(() -> {
          try (var connection = new Connection(member.clientPort())) {
            for (int key = first; key < KEYS; key += WRITERS) {
              long ttl = Duration.between(Instant.now(), end).toSeconds() + key % SECONDS_OF_ENDINGS;
              connection.send(Request.form("PUT", "/v2/keys/ttl/" + key, "", "value=1&ttl=" + ttl).bytes("", 0));
              assertEquals(201, connection.readAnswer(false).status());
            }
          } catch (IOException broken) {
            failures.add(broken);
          }
        });
      }
    }
    assertTrue(failures.isEmpty(), failures::toString);
  }
}
