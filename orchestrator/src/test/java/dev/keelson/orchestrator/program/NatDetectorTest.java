package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatDetectorTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      192.0.2.1, 10250, 203.0.113.1, false, true
      192.0.2.1, 10250, 203.0.113.1, true,  false
      192.0.2.1, 10250, 192.0.2.1,   false, false
      192.0.2.1, 10250, 127.0.0.1,   false, false
      192.0.2.1, -1,    203.0.113.1, false, false
      127.0.0.1, 10250, 203.0.113.1, false, false
      invalid,   10250, 203.0.113.1, false, false
      """)
  void a_node_is_behind_nat_if_its_address_is_translated_and_unreachable(
      String address, int port, String source, boolean accepts, boolean expected) {
    var node = Node.create();
    node.editStatus().editAddresses().add(NodeAddress.empty().setType("InternalIP").setAddress(address));
    node.editStatus().editDaemonEndpoints().editKubeletEndpoint().setPort(port);
    assertEquals(expected, NatDetector.isBehindNat(node, InetAddress.ofLiteral(source), (_, _) -> accepts));
  }
}
