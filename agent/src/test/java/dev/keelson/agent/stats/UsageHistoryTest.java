package dev.keelson.agent.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.cgroup.Usage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UsageHistoryTest {
  private Instant now = Instant.EPOCH;
  private long cpuNanos = 7_000_000_000L;
  private boolean readable = true;
  private final UsageHistory history = new UsageHistory(this::usage, () -> now);

  private Optional<Usage> usage() throws IOException {
    if (!readable) {
      throw new IOException("no such file");
    }
    return Optional.of(
        new Usage(cpuNanos, new Usage.Memory(900, 100, 0, 0, 0, 0, 0, 0), new Usage.Throttling(0, 0, 0), 0, 0));
  }

  private void work(int seconds, long nanoCores) {
    now = now.plusSeconds(seconds);
    cpuNanos += seconds * nanoCores;
  }

  private List<String> column(String field) throws IOException {
    return new ObjectMapper().readTree(history.toJson()).findValues(field).stream().map(JsonNode::asText).toList();
  }

  @Test
  void each_sample_has_the_rate_of_its_interval_and_the_last_one_reaches_the_present() throws IOException {
    history.sample();
    work(30, 500_000_000);
    history.sample();
    work(1, 2_000_000_000);
    assertEquals(List.of("500000000"), column("usageNanoCores"));
    work(9, 2_000_000_000);
    assertEquals(List.of("500000000", "2000000000"), column("usageNanoCores"));
    assertEquals(List.of("800", "800"), column("workingSetBytes"));
  }

  @Test
  void only_an_hour_is_kept() throws IOException {
    for (int i = 0; i < 240; i++) {
      work(30, 1);
      history.sample();
    }
    var times = column("time");
    assertEquals(120, times.size());
    assertEquals(List.of("1970-01-01T01:00:30Z", "1970-01-01T02:00:00Z"), List.of(times.getFirst(), times.getLast()));
  }

  @Test
  void a_failed_reading_is_skipped() throws IOException {
    history.sample();
    work(30, 100);
    readable = false;
    history.sample();
    readable = true;
    work(30, 300);
    assertEquals(List.of("200"), column("usageNanoCores"));
  }
}
