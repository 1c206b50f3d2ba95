package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ExternalAddressesTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "home.example.com", "127.0.0.1", "0.0.0.0", "203.0.113.1,203.0.113.2"})
  void unusable_values_are_refused(String value) {
    assertThrows(IOException.class, () -> ExternalAddresses.parse(List.of(value.split(",", -1))));
  }

  @Test
  void an_address_that_another_node_reports_is_not_exclusive() throws IOException {
    var node = Node.create();
    node.editMetadata().setName("b");
    node.editStatus().editAddresses().add(NodeAddress.empty().setType("ExternalIP").setAddress("203.0.113.1"));
    var external = ExternalAddresses.parse(List.of("203.0.113.1", "2001:db8::1"));
    assertEquals(List.of(InetAddress.ofLiteral("2001:db8::1")), external.exclusive("a", List.of(node)));
    assertEquals(external.addresses(), external.exclusive("b", List.of(node)));
  }
}
