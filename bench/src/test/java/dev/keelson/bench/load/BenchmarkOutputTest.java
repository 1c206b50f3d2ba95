package dev.keelson.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class BenchmarkOutputTest {
  private static final String OUTPUT = """
      1000 / 1000 100.00% 2s

      Summary:
        Total:\t2.5 secs.
        Slowest:\t0.5 secs.
        Requests/sec:\t400

      Latency distribution:
        50% in 9.5e-05 secs.
        99% in 0.125 secs.
        99.9% in 0.25 secs.
      """;

  @Test
  void it_reads_the_time_and_the_latencies_also_with_an_exponent() throws IOException {
    var parsed = BenchmarkOutput.parse(OUTPUT);
    assertEquals(2.5, parsed.seconds());
    assertEquals(95, parsed.p50Micros(), 1e-6);
    assertEquals(125_000, parsed.p99Micros(), 1e-6);
  }

  @Test
  void the_slowest_request_stands_for_a_missing_percentile() throws IOException {
    assertEquals(500_000, BenchmarkOutput.parse(OUTPUT.substring(0, OUTPUT.indexOf("99%"))).p99Micros(), 1e-6);
  }

  @Test
  void failed_requests_are_an_error_despite_a_summary() {
    var output = OUTPUT + "\nError distribution:\n  [3]\tetcdserver: too many requests\n";
    var failure = assertThrows(IOException.class, () -> BenchmarkOutput.parse(output));
    assertEquals("Error distribution: [3] etcdserver: too many requests", failure.getMessage());
  }

  @Test
  void output_without_a_summary_is_an_error() {
    assertThrows(IOException.class, () -> BenchmarkOutput.parse("bench with linearizable range\n"));
  }
}
