package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LeftoverFlowsTest {
  /**
   * Two to a pod that answers, then one each to: a pod that is gone, another port, nobody, outside, and the node itself
   * before its port led anywhere.
   */
  private static final String LISTING = """
      udp      17 29 src=10.244.3.2 dst=10.96.1.1 sport=5001 dport=53 src=10.244.1.2 dst=10.244.3.2 sport=5353 \
      dport=5001 [ASSURED] mark=0 use=1
      udp      17 29 src=10.99.0.9 dst=10.99.0.3 sport=5002 dport=30053 src=10.244.1.2 dst=10.99.0.3 sport=5353 \
      dport=5002 mark=0 use=1
      udp      17 29 src=10.244.3.2 dst=10.96.1.1 sport=5003 dport=53 [UNREPLIED] src=10.244.1.9 dst=10.244.3.2 \
      sport=5353 dport=5003 mark=0 use=1
      udp      17 29 src=10.99.0.9 dst=10.99.0.3 sport=5004 dport=30053 packets=1 bytes=29 src=10.244.1.2 \
      dst=10.99.0.3 sport=5354 dport=5004 packets=1 bytes=29 mark=0 use=1
      udp      17 29 src=10.244.3.2 dst=10.96.1.1 sport=5005 dport=53 [UNREPLIED] src=10.96.1.1 dst=10.244.3.2 \
      sport=53 dport=5005 mark=0 use=1
      udp      17 29 src=10.244.3.2 dst=198.51.100.1 sport=5006 dport=30053 src=198.51.100.1 dst=10.99.0.3 \
      sport=30053 dport=5006 mark=0 use=1
      udp      17 29 src=10.99.0.9 dst=10.99.0.3 sport=5007 dport=30053 [UNREPLIED] src=10.99.0.3 dst=10.99.0.9 \
      sport=30053 dport=5007 mark=0 use=1
      conntrack v1.4.7 (conntrack-tools): 7 flow entries have been shown.
      """;

  private static final String SPEC = "{clusterIP: '10.96.1.1', ports: [{port: 53, nodePort: 30053, protocol: 'UDP'}]}";

  private static String stale(SampleCluster cluster) {
    return LeftoverFlows.deletions(LISTING, cluster.plans(), Set.of("10.99.0.3")).stream()
        .map(words -> String.join(" ", words.subList(5, words.size()))).sorted().collect(Collectors.joining("\n"));
  }

  @Test
  void only_flows_that_lead_to_nobody_end() {
    assertEquals("""
        --orig-port-dst 30053 --orig-dst 10.99.0.3 --reply-port-src 30053 --reply-src 10.99.0.3
        --orig-port-dst 30053 --orig-dst 10.99.0.3 --reply-port-src 5354 --reply-src 10.244.1.2
        --orig-port-dst 53 --orig-dst 10.96.1.1 --reply-port-src 53 --reply-src 10.96.1.1
        --orig-port-dst 53 --orig-dst 10.96.1.1 --reply-port-src 5353 --reply-src 10.244.1.9""",
        stale(new SampleCluster().service("dns", SPEC).endpoints(5353, "10.244.1.2")));
    assertEquals("", stale(new SampleCluster().service("dns", SPEC.replace("UDP", "TCP"))
        .endpoints(5353, "10.244.1.3")), "not of datagrams");
  }

  @Test
  void who_was_led_nowhere_stays_there_while_there_is_nobody() {
    assertEquals(0, stale(new SampleCluster().service("dns", SPEC)).lines()
        .filter(line -> line.endsWith("--reply-src 10.96.1.1") || line.endsWith("--reply-src 10.99.0.3")).count());
  }
}
