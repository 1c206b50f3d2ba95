package dev.keelson.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParameterException;

final class DurationFlagsTest {
  @ParameterizedTest
  @CsvSource({"1m30s, PT90S", "1h30m, PT90M", "0, PT0S", "90, PT90S", "0.5, PT0.5S", "500ms, PT0.5S", "1.5s, PT1.5S",
      "2m, PT2M", "1.5h, PT90M", "7d, P7D", "0.5d, PT12H", "999999999h, PT999999999H", "999999999d, P999999999D"})
  void flags_take_go_durations_seconds_and_days(String text, Duration expected) {
    assertEquals(expected, parse("status", "--wait", text));
    assertEquals(expected, parse("token", "--ttl", text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1s", "-1", "soon", "d", "1m30", "1w"})
  void other_values_are_refused_with_examples(String text) {
    var refused = assertThrows(ParameterException.class, () -> parse("status", "--wait", text));
    assertTrue(String.valueOf(refused.getMessage()).endsWith("give a duration such as 500ms, 2s or 1m30s"));
  }

  private static Duration parse(String command, String flag, String text) {
    return Main.commandLine().parseArgs(command, flag + "=" + text).subcommand().matchedOption(flag).getValue();
  }
}
