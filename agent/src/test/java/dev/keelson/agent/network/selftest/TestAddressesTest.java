package dev.keelson.agent.network.selftest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestAddressesTest {
  private static final Path HOST_LOCAL = Path.of("/usr/lib/cni/host-local");

  @TempDir
  private Path stores;

  private TestAddresses reserve(String subnet) throws IOException {
    return TestAddresses.reserve(stores.resolve("keelson"), Network.parse(subnet).orElseThrow());
  }

  /** Asks the real plugin for this address, for a pod. */
  private void allocate(String subnet, String address, String pod) throws Exception {
    assumeTrue(Files.isExecutable(HOST_LOCAL), "needs Debian's containernetworking-plugins");
    Tools.HOST.runWithInput("""
        {"cniVersion": "0.4.0", "name": "keelson",
         "ipam": {"type": "host-local", "dataDir": "%s", "ranges": [[{"subnet": "%s"}]]}}""".formatted(stores, subnet),
        "env", "CNI_COMMAND=ADD", "CNI_CONTAINERID=" + pod, "CNI_NETNS=/none", "CNI_IFNAME=eth0", "CNI_PATH=/none",
        "CNI_ARGS=IP=" + address, HOST_LOCAL.toString());
  }

  @ParameterizedTest
  @CsvSource({"10.244.1.0/24, 10.244.1.25, 4 3 2", "10.0.0.32/27, 10.0.0.6, 2 1 0", "10.8.0.0/16, 10.8.255.25, 4 3 2",
      "fd00:1::/64, fd00:1::ffff:ffff:ffff:fff, e d c"})
  void the_test_and_pods_never_share_an_address(String subnet, String prefix, String lastDigits) throws Exception {
    var last = Stream.of(lastDigits.split(" ")).map(digit -> prefix + digit).toList();
    allocate(subnet, last.get(0), "earlier");
    var addresses = reserve(subnet);
    assertEquals(last.subList(1, 3), Stream.of(addresses.client(), addresses.server()).map(IpSyntax::text).toList());
    var refused = assertThrows(ToolFailure.class, () -> allocate(subnet, last.get(1), "later"));
    assertTrue(refused.toString().contains("is not available"), refused.toString());
  }

  @Test
  void the_next_agent_uses_the_same_addresses_and_a_lost_reservation_is_noticed() throws IOException {
    var first = reserve("10.244.1.0/24");
    assertEquals(first, reserve("10.244.1.0/24"));
    assertTrue(first.areReserved(stores.resolve("keelson")));
    Files.delete(stores.resolve("keelson/10.244.1.253"));
    assertFalse(first.areReserved(stores.resolve("keelson")));
  }

  @Test
  void a_small_network_keeps_its_addresses_for_pods() {
    assertEquals("the pod network 10.0.0.0/28 is too small to spare two addresses",
        assertThrows(IOException.class, () -> reserve("10.0.0.0/28")).getMessage());
  }
}
