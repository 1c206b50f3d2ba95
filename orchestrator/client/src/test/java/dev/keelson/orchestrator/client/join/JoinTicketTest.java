package dev.keelson.orchestrator.client.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JoinTicketTest {
  @Test
  void it_names_a_token_and_the_servers_of_a_cluster() {
    var ticket = JoinTicket.parse("  abcdef.0123456789abcdef@https://10.0.0.1:6443/, https://[fd00::1]:6443\n");
    assertEquals("abcdef", ticket.token().id());
    assertEquals("0123456789abcdef", ticket.token().secret());
    assertEquals(List.of("https://10.0.0.1:6443", "https://[fd00::1]:6443"), ticket.servers());
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "", "abcdef", "abcdef.0123456789abcdef", "ABCDEF.0123456789abcdef@https://a", "abcdef.short@https://a",
      "abcdef.0123456789abcdef@", "abcdef.0123456789abcdef@a:6443", "abcdef.0123456789abcdef@http://a:6443",
      "abcdef.0123456789abcdef@https://a:6443/path", "abcdef.0123456789abcdef@https://a b",
      "abcdef.0123456789abcdef.short@https://a", "abcdef.0123456789abcdef@https://a:99999",
      "abcdef.0123456789abcdef@https://a,abcdef.0123456789abcdef@https://b", "abcdef.0123456789abcdef@,"})
  void what_is_none_is_refused_with_an_example_and_without_the_secret(String text) {
    var message = String.valueOf(assertThrows(IllegalArgumentException.class, () -> JoinTicket.parse(text))
        .getMessage());
    assertTrue(message.contains("keelson token"), message);
    assertFalse(message.replace("abcdef.0123456789abcdef@https://SERVER", "").contains("0123456789abcdef"), message);
  }

  @Test
  void a_server_token_begins_with_a_bootstrap_token() {
    var token = JoinToken.forServers(new SecureRandom());
    var ticket = JoinTicket.parse(token.text() + "@https://a:1");
    assertEquals(new JoinTicket(token, List.of("https://a:1")), ticket);
    assertTrue(token.isForServers());
    assertFalse(JoinToken.parse(token.bearer()).orElseThrow().isForServers());
    assertEquals(token.id() + ".*@https://a:1", ticket.toString());
  }

  @Test
  void its_secret_does_not_show_in_logs() {
    assertEquals("abcdef.*@https://a:1", JoinTicket.parse("abcdef.0123456789abcdef@https://a:1").toString());
  }

  @Test
  void quotes_around_it_are_named() {
    var refused = assertThrows(IllegalArgumentException.class,
        () -> JoinTicket.parse("'abcdef.0123456789abcdef@https://a:1'"));
    assertTrue(String.valueOf(refused.getMessage()).contains("remove the quotes"), refused::toString);
  }
}
