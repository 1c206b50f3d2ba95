package dev.keelson.setup.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class SystemctlTest {
  @Test
  void a_unit_that_waits_for_its_restart_has_failed_but_is_not_stopped() {
    var state = Systemctl.parse("""
        Warning: The unit file changed on disk.
        NRestarts=2
        LoadState=loaded
        ActiveState=activating
        SubState=auto-restart
        UnitFileState=enabled
        """);
    assertEquals(new UnitState(true, true, "activating", "auto-restart", 2), state);
    assertTrue(state.hasFailed());
    assertFalse(state.isStopped());
  }

  @Test
  void a_unit_without_a_file_is_not_installed() {
    assertEquals(new UnitState(false, false, "inactive", "dead", 0),
        Systemctl.parse("LoadState=not-found\nActiveState=inactive\nSubState=dead\nUnitFileState=\n"));
  }
}
