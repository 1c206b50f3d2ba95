package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GoTimeTest {
  @ParameterizedTest
  @CsvSource({
      "0, 1970-01-01T00:00:00Z", "1, 1970-01-01T00:00:00.000000001Z", "1500000000, 1970-01-01T00:00:01.5Z",
      "1795169783688663570, 2026-11-20T10:16:23.68866357Z", "-1, 1969-12-31T23:59:59.999999999Z",
      "9223372036854775807, 2262-04-11T23:47:16.854775807Z"})
  void a_time_has_the_digits_that_say_something(long nanos, String text) {
    assertEquals(text, GoTime.rfc3339(nanos));
  }
}
