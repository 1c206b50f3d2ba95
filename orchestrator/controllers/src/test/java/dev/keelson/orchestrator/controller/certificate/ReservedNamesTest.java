package dev.keelson.orchestrator.controller.certificate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.join.ReservedNames;
import dev.keelson.orchestrator.client.join.TokenGroups;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReservedNamesTest {
  private static final ReservedNames RESERVED = new ReservedNames(
      List.of("server"), List.of("API.example.com", "*.lb.example.com"), List.of("192.0.2.1", "2001:db8::1"), "parent");

  @ParameterizedTest
  @CsvSource(textBlock = """
      node,    new,              absent, true,  ''
      node,    down,             False,  true,  keelson token --node=down
      node,    down,             False,  false, ''
      node,    server,           absent, true,  a name of a server
      node,    api.example.com,  absent, true,  a name of a server
      node,    a.lb.example.com, absent, true,  a name of a server
      for a.b, a.b,              False,  true,  ''
      for a.b, a.b,              True,   true,  is Ready
      for a.b, new,              absent, false, was made for the node "a.b"
      parent,  server,           False,  true,  ''
      parent,  down,             False,  true,  already exists
      derived, server,           False,  true,  ''
      orphan,  server,           False,  true,  a name of a server
      """)
  void a_token_takes_over_only_what_it_was_made_for(
      String token, String name, String ready, boolean isProtected, String reason) {
    var groups = switch (token) {
      case "for a.b" -> List.of(TokenGroups.ofNode("a.b"));
      case "derived" -> List.of(TokenGroups.derivedFrom("parent"));
      case "orphan" -> List.of(TokenGroups.derivedFrom("former"));
      default -> List.<String>of();
    };
    var node = Optional.of(ready).filter(text -> !text.equals("absent"))
        .map(text -> Node.of(Yaml.object("{status: {conditions: [{type: Ready, status: '" + text + "'}]}}")));
    var found = JoinRules.rejectionReason(
        "system:bootstrap:" + token, groups, name, node, Optional.of(RESERVED).filter(_ -> isProtected));
    assertEquals(reason.isEmpty(), found.isEmpty(), found::toString);
    assertTrue(found.orElse("").contains(reason), found::toString);
  }

  @ParameterizedTest
  @CsvSource({"worker, 192.0.2.2, true", "worker, 192.0.2.1, false", "worker, 2001:db8:0::1, false",
      "api.example.com, 192.0.2.2, false", "server, 192.0.2.1, true"})
  void only_a_server_serves_under_a_name_or_address_of_the_api(String node, String address, boolean allowed) {
    var names = new ServingNames(List.of(node), List.of(InetAddress.ofLiteral(address)));
    assertEquals(allowed, ServingRules.reservedName(node, names, RESERVED).isEmpty());
  }
}
