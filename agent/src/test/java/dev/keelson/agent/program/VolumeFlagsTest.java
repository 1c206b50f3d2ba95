package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class VolumeFlagsTest {
  private static VolumeFlags parse(String... arguments) {
    return CommandLine.populateCommand(new VolumeFlags(), arguments);
  }

  @Test
  void bandwidth_is_limited_by_default() {
    assertEquals(100 << 20, parse().bandwidth());
    assertEquals(0, parse("--volume-bandwidth=0").bandwidth());
    assertEquals(Duration.ofMinutes(2), parse().pauseLimit());
    assertEquals(Duration.ofMinutes(5), parse().hookLimit());
    assertEquals(Duration.ZERO, parse("--volume-hook-limit=0").hookLimit());
  }

  @ParameterizedTest
  @CsvSource({"bandwidth=fast", "bandwidth=-1Mi", "bandwidth=100m", "bandwidth=9Ei", "pause-limit=0s",
      "hook-limit=-1s"})
  void a_bad_value_gets_a_remedy(String flag) {
    var error = assertThrows(CommandLine.ParameterException.class, () -> parse("--volume-" + flag)).toString();
    assertTrue(error.contains(": give "), error);
  }
}
