package dev.keelson.orchestrator.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.keelson.orchestrator.user.User;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class FlowControlTest {
  private static int origin(User user, String agent, String address) {
    return FlowControl.origin(user, false, agent, InetAddress.ofLiteral(address));
  }

  @Test
  void anonymous_clients_are_paced_by_address_and_users_by_name() {
    assertNotEquals(origin(User.ANONYMOUS, "a", "192.0.2.1"), origin(User.ANONYMOUS, "a", "192.0.2.2"));
    assertEquals(origin(User.ANONYMOUS, "a", "192.0.2.1"), origin(User.ANONYMOUS, "b", "192.0.2.1"));
    var bob = new User("bob", "", List.of(), Map.of());
    assertEquals(origin(bob, "a", "192.0.2.1"), origin(bob, "b", "192.0.2.2"));
  }
}
