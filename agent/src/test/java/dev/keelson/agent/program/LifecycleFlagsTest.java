package dev.keelson.agent.program;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.agent.program.LifecycleFlags.GracePeriods;
import dev.keelson.base.UserError;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

final class LifecycleFlagsTest {
  private static LifecycleFlags parse(String... words) {
    return CommandLine.populateCommand(new LifecycleFlags(), words);
  }

  @Test
  void the_time_for_critical_pods_is_a_part_of_the_total() {
    assertEquals(Optional.of(new GracePeriods(ofSeconds(45), ofSeconds(15))), parse().gracePeriods());
    assertEquals(Optional.of(new GracePeriods(ofSeconds(80), ofSeconds(10))),
        parse("--shutdown-grace-period=1m30s", "--shutdown-grace-period-critical-pods=10s").gracePeriods());
    assertEquals(Optional.empty(), parse("--shutdown-grace-period=0").gracePeriods());
    assertThrows(UserError.class, parse("--shutdown-grace-period-critical-pods=2m")::gracePeriods);
  }

  @Test
  void the_health_port_is_on_loopback_and_can_be_disabled() {
    assertEquals(Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 10_248)), parse().health());
    assertEquals(Optional.empty(), parse("--healthz-port=0").health());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--healthz-port=65536", "--healthz-port=-1", "--healthz-bind-address=localhost",
      "--shutdown-grace-period=30", "--shutdown-grace-period=-5s", "--shutdown-grace-period-critical-pods=10ms"})
  void invalid_values_are_refused(String word) {
    assertThrows(CommandLine.ParameterException.class, () -> parse(word));
  }
}
