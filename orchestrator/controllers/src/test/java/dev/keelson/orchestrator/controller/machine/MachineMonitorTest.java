package dev.keelson.orchestrator.controller.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MachineMonitorTest {
  private static final String OWN = "192.0.2.1";
  private static final String DYING = "192.0.2.3";

  private final Semaphore connected = new Semaphore(0);
  private final Set<InetSocketAddress> seen = ConcurrentHashMap.newKeySet();
  private volatile Reachability peerResult = Reachability.SILENT;

  @Test
  void another_machine_confirms_a_loss() throws Exception {
    assertEquals(List.of("b"), confirmations(List.of(node("b", "192.0.2.2"))));
  }

  @Test
  void without_a_third_node_the_store_confirms_a_loss() throws Exception {
    assertEquals(List.of("the store's majority"), confirmations(List.of()));
  }

  @Test
  void after_a_boot_of_all_the_store_confirms_a_loss_before_any_agent_can() throws Exception {
    seen.add(new InetSocketAddress(DYING, 10_250));
    peerResult = Reachability.UNKNOWN;
    assertEquals(List.of("the store's majority"), confirmations(List.of(node("b", "192.0.2.2"))));
  }

  private List<String> confirmations(List<Node> others) throws Exception {
    try (var monitor = new MachineMonitor(new FakePeers(), SystemTime.CLOCK)) {
      var lost = new CompletableFuture<LossDetector.Loss>();
      monitor.onLoss(name -> monitor.loss(name).ifPresent(lost::complete));
      monitor.nodeChanged(Optional.empty(), Optional.of(node("a", OWN)));
      others.forEach(node -> monitor.nodeChanged(Optional.empty(), Optional.of(node)));
      connected.acquire(others.size());
      monitor.nodeChanged(Optional.empty(), Optional.of(node("c", DYING)));
      var loss = lost.get();
      monitor.nodeChanged(Optional.of(node("c", DYING)), Optional.empty());
      assertFalse(monitor.isSilent("c"));
      return loss.confirmedBy();
    }
  }

  /** The dying machine answers once. */
  private final class FakePeers implements Peers {
    @Override
    public void watch(InetSocketAddress address, Duration limit, Consumer<Reachability> result) {
      if (seen.add(address) || !address.getAddress().getHostAddress().equals(DYING)) {
        result.accept(Reachability.ANSWERS);
        connected.release();
      } else {
        LockSupport.parkNanos(limit.toNanos());
        result.accept(Reachability.SILENT);
      }
    }

    @Override
    public Reachability requestProbe(String peer, String node) {
      return peerResult;
    }

    @Override
    public boolean isMemberDown(Node node) {
      return true;
    }

    @Override
    public boolean isThisMachine(InetAddress address) {
      return address.getHostAddress().equals(OWN);
    }
  }

  private static Node node(String name, String address) {
    return Node.of(Yaml.object("""
        metadata:
          name: %s
          annotations: {keelson.dev/failover-agent: v2}
          labels: {node-role.kubernetes.io/control-plane: ''}
        status:
          addresses: [{type: InternalIP, address: %s}]
          conditions: [{type: Ready, status: 'True'}]
          daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
          nodeInfo: {kubeletVersion: v2}
        """.formatted(name, address)));
  }
}
