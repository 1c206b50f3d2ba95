package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations as Go prints and reads them; the texts of errors were taken from etcdctl 3.4.23. */
final class GoDurationTest {
  @ParameterizedTest
  @CsvSource({"0s,0", "1ns,1", "1.5µs,1500", "2ms,2000000", "1.430921ms,1430921", "1s,1000000000",
      "1.005145821s,1005145821", "1m30s,90000000000", "1h0m0s,3600000000000", "-2s,-2000000000",
      "972.807483ms,972807483", "3m33.926910861s,213926910861", "25h1m1s,90061000000000"})
  void a_duration_is_printed_in_its_largest_unit(String text, long nanos) {
    assertEquals(text, GoDuration.format(Duration.ofNanos(nanos)));
  }

  @ParameterizedTest
  @CsvSource({"0,0", "5s,5000000000", "1h30m,5400000000000", "1.5s,1500000000", ".5s,500000000", "2us,2000",
      "-1ms,-1000000", "1m0.5s,60500000000", "1.s,1000000000", "0.1234567899s,123456789", "+1µs,1000",
      "2562047h47m16.854775807s,9223372036854775807", "0.33333333333333333333h,1200000000000",
      "+3ns,3", "2h45m,9900000000000"})
  void a_duration_is_read_in_any_unit(String text, long nanos) throws GoSyntaxException {
    assertEquals(nanos, GoDuration.parse(text).toNanos());
  }

  @ParameterizedTest
  @CsvSource({"5,time: missing unit in duration \"5\"", "x,time: invalid duration \"x\"",
      "5y,time: unknown unit \"y\" in duration \"5y\"", "'',time: invalid duration \"\"",
      "1h5,time: missing unit in duration \"1h5\"", "-.s,time: invalid duration \"-.s\"",
      "9223372036855ms,time: invalid duration \"9223372036855ms\"",
      "99999999999999999999s,time: invalid duration \"99999999999999999999s\""})
  void a_duration_that_is_none_is_refused_in_gos_words(String text, String complaint) {
    assertEquals(complaint, assertThrows(GoSyntaxException.class, () -> GoDuration.parse(text)).text());
  }

  /** Beyond ASCII, Go's time package writes octets. */
  @Test
  void a_strange_unit_is_shown_by_its_octets() {
    assertEquals("time: unknown unit \"\\xc2\\xb5\\x0a\\\"\" in duration \"5\\xc2\\xb5\\x0a\\\"\"",
        assertThrows(GoSyntaxException.class, () -> GoDuration.parse("5µ\n\"")).text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1", "abc", "1s2", "s", "1 s", ".s", "--1s", "300000000h"})
  void what_is_none_is_not_found(String text) {
    assertEquals(Optional.empty(), GoDuration.tryParse(text));
  }

  @Test
  void a_text_of_any_length_is_read() {
    assertEquals(Optional.of(Duration.ofSeconds(1_000_000)), GoDuration.tryParse("1s".repeat(1_000_000)));
  }

  @Property(tries = 500)
  void a_printed_duration_is_read_back(@ForAll int nanos) throws GoSyntaxException {
    var duration = Duration.ofNanos(nanos);
    assertEquals(duration, GoDuration.parse(GoDuration.format(duration)));
  }
}
