package dev.keelson.agent.linux.systemd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ScopesTest {
  @Test
  void the_agents_service_is_found_with_both_cgroup_versions() {
    assertEquals(Optional.of("mine.service"), Scopes.service(List.of("0::/system.slice/mine.service/child")));
    assertEquals(Optional.of("mine.service"), Scopes.service(
        List.of("4:memory:/system.slice/other.service", "1:name=systemd:/system.slice/mine.service", "0::/")));
    assertEquals(Optional.empty(), Scopes.service(List.of("0::/user.slice/user-0.slice/session-3.scope")));
  }

  @Test
  void a_scope_has_a_new_name_and_stops_after_the_agent() {
    var command = List.of("containerd", "--config", "a b");
    var words = Scopes.command("containerd", Optional.of("mine.service"), command);
    assertTrue(words.contains("--property=Before=mine.service"), words::toString);
    assertEquals(command, words.subList(words.indexOf("--") + 1, words.size()));
    assertNotEquals(words, Scopes.command("containerd", Optional.of("mine.service"), command));
    assertFalse(Scopes.command("dns", Optional.empty(), command).toString().contains("Before"));
  }
}
