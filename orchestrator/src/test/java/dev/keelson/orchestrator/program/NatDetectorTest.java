package dev.keelson.orchestrator.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NatDetectorTest {
  private static final String ROUTER = "203.0.113.1";

  private final List<String> patches = new ArrayList<>();
  private final Transport api = new Transport() {
    @Override
    public Response send(Request request) {
      patches.add(new String(request.body(), UTF_8));
      return new Response(200, request.body());
    }

    @Override
    public StreamingResponse open(Request request) {
      throw new UnsupportedOperationException();
    }
  };

  @ParameterizedTest
  @CsvSource(textBlock = """
      192.0.2.1, 10250, 203.0.113.1,             false, true
      192.0.2.1, 10250, 203.0.113.1,             true,  false
      192.0.2.1, 10250, 192.0.2.1,               false, false
      192.0.2.1, 10250, 192.0.2.1 203.0.113.1,   false, false
      192.0.2.1, 10250, 2001:db8::1,             false, false
      192.0.2.1, 10250, 203.0.113.1 2001:db8::1, false, true
      192.0.2.1, 10250, 127.0.0.1,               false, false
      192.0.2.1, -1,    203.0.113.1,             false, false
      127.0.0.1, 10250, 203.0.113.1,             false, false
      invalid,   10250, 203.0.113.1,             false, false
      """)
  void a_node_is_behind_nat_if_its_address_is_translated_and_unreachable(
      String address, int port, String sources, boolean accepts, boolean expected) {
    assertEquals(expected, detector(sources, accepts).updateAnnotation(node(address, port), true));
    assertEquals(expected ? patch('"' + ROUTER + '"') : List.of(), patches);
  }

  @Test
  void a_repeated_check_can_only_remove_the_annotation() {
    var node = node("192.0.2.1", 10_250);
    assertFalse(detector(ROUTER, false).updateAnnotation(node, false));
    node.editMetadata().editAnnotations().put(NodeIps.BEHIND_NAT, "203.0.113.2");
    assertTrue(detector(ROUTER, false).updateAnnotation(node, false));
    assertFalse(detector(ROUTER, true).updateAnnotation(node, false));
    assertEquals(patch("null"), patches);
  }

  @Test
  void a_declared_vxlan_source_is_exempt_unless_the_cluster_uses_wireguard() {
    var node = node("192.0.2.1", 10_250);
    node.editMetadata().editAnnotations().put(NodeIps.VXLAN_SOURCE, ROUTER);
    assertFalse(detector(ROUTER, false).updateAnnotation(node, true));
    node.editMetadata().editAnnotations().put("keelson.dev/pod-network", "wireguard");
    assertTrue(detector(ROUTER, false).updateAnnotation(node, true));
  }

  private NatDetector detector(String sources, boolean accepts) {
    return new NatDetector(new RestClient(api),
        _ -> Stream.of(sources.split(" ", -1)).map(InetAddress::ofLiteral).toList(), (_, _) -> accepts);
  }

  private static List<String> patch(String value) {
    return List.of("{\"metadata\":{\"annotations\":{\"keelson.dev/behind-nat\":" + value + "}}}");
  }

  private static Node node(String address, int port) {
    var node = Node.create();
    node.editMetadata().setName("n1");
    node.editStatus().editAddresses().add(NodeAddress.empty().setType("InternalIP").setAddress(address));
    node.editStatus().editDaemonEndpoints().editKubeletEndpoint().setPort(port);
    return node;
  }
}
