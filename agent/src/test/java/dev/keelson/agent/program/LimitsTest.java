package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.agent.eviction.EvictionFlags;
import dev.keelson.agent.eviction.EvictionPolicy;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class LimitsTest {
  private static final EvictionPolicy USUAL = new EvictionFlags().policy();

  @Test
  void wrong_amounts_are_named_with_their_flag() {
    var reserved =
        assertThrows(IOException.class, () -> Limits.of(110, -1, Map.of("memory", "much"), USUAL, List.of()));
    assertEquals("--system-reserved: \"much\" is not a valid quantity of memory: write it like 500m or 1Gi",
        reserved.getMessage());
    var threshold = assertThrows(UserError.class,
        CommandLine.populateCommand(new AgentCommand(), "--eviction-hard=memory.available<much")::validate);
    assertEquals("--eviction-hard: \"memory.available<much\" is not a valid threshold: \"much\" is not an amount"
        + " such as 100Mi or 10%", threshold.getMessage());
  }

  @Test
  void a_limit_of_processes_that_the_kernel_would_refuse_is_refused() throws IOException {
    assertEquals(4_194_304, Limits.of(110, 4_194_304, Map.of(), USUAL, List.of()).podPidsMax());
    var refused = assertThrows(IOException.class, () -> Limits.of(110, 4_194_305, Map.of(), USUAL, List.of()));
    assertEquals("--pod-max-pids: Linux has at most 4194304 processes, not 4194305: give fewer, or -1 for no limit",
        refused.getMessage());
  }
}
