package dev.keelson.agent.program.crictl;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FormatsTest {
  @ParameterizedTest
  @CsvSource({"-PT5S, Less than a second", "PT0.9S, Less than a second", "PT1S, 1 second", "PT59S, 59 seconds",
      "PT119S, About a minute", "PT59M, 59 minutes", "PT89M, About an hour", "PT90M, 2 hours", "PT47H, 47 hours",
      "PT47H30M, 2 days", "P13D, 13 days", "P14D, 2 weeks", "P59D, 8 weeks", "P60D, 2 months", "P729D, 24 months",
      "P1100D, 3 years"})
  void ages_are_rounded_as_in_crictl(Duration age, String text) {
    assertEquals(text + " ago", Formats.ago(0, Instant.EPOCH.plus(age)));
  }

  @ParameterizedTest
  @CsvSource({"0, 0B", "999, 999B", "1000, 1kB", "320368, 320kB", "999999, 1MB", "2155907, 2.16MB",
      "72000000, 72MB", "1500000000, 1.5GB", "9223372036854775807, 9.22EB"})
  void sizes_have_three_digits(long bytes, String text) {
    assertEquals(text, Formats.size(bytes));
  }
}
