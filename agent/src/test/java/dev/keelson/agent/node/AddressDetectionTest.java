package dev.keelson.agent.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.SteppedWorkers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AddressDetectionTest {
  private static final Duration LONG = Duration.ofHours(1);

  private final Machine machine = new Machine();

  private static final class Machine implements AddressDetection.Routing {
    Optional<String> ipv4 = Optional.empty();
    Optional<String> ipv6 = Optional.empty();
    Optional<String> server = Optional.empty();
    boolean serverOnLoopback;
    final Set<String> addresses = new HashSet<>();

    @Override
    public Optional<String> ipv4Default() {
      return ipv4;
    }

    @Override
    public Optional<String> ipv6Default() {
      return ipv6;
    }

    @Override
    public Optional<String> towardsServer() {
      return server;
    }

    @Override
    public boolean isServerOnLoopback() {
      return serverOnLoopback;
    }

    @Override
    public boolean has(String address) {
      return addresses.contains(address);
    }
  }

  private String chosen(Duration waited) {
    return AddressDetection.choose(machine, waited).map(AddressDetection::address).orElse("waits");
  }

  @Test
  void a_node_waits_for_a_route_and_prefers_the_ipv4_default_route() {
    machine.ipv6 = Optional.of("fd00::7");
    assertEquals("waits", chosen(LONG), "its server is not reachable by IPv6");
    machine.server = Optional.of("fd00::7");
    assertEquals("fd00::7", chosen(Duration.ZERO));
    machine.ipv4 = Optional.of("10.0.0.7");
    assertEquals("10.0.0.7", chosen(Duration.ZERO));
  }

  @Test
  void a_machine_with_its_own_server_and_no_network_uses_loopback_until_it_has_one() {
    machine.serverOnLoopback = true;
    machine.addresses.add("127.0.0.1");
    assertEquals("waits", chosen(Duration.ZERO));
    var address = AddressDetection.choose(machine, LONG).orElseThrow();
    assertEquals(Optional.empty(), address.changeReason());
    machine.ipv4 = Optional.of("10.0.0.7");
    assertTrue(address.changeReason().orElseThrow().contains("from 127.0.0.1 to 10.0.0.7"));
  }

  @Test
  void a_machine_waits_for_ipv4_unless_it_had_none_at_its_last_start(@TempDir Path data) throws Exception {
    machine.serverOnLoopback = true;
    assertEquals("127.0.0.1 after 30 s", start(data));
    assertEquals("127.0.0.1 after 0 s", start(data));
    machine.ipv4 = Optional.of("10.0.0.7");
    assertEquals("10.0.0.7 after 0 s", start(data));
    machine.ipv4 = Optional.empty();
    assertEquals("127.0.0.1 after 30 s", start(data), "DHCP may only be late");
  }

  private String start(Path data) throws InterruptedException {
    var clock = new SteppedWorkers().clock();
    var address = AddressDetection.await(machine, data, clock).address();
    return address + " after " + Duration.ofNanos(clock.monotonicNanos()).toSeconds() + " s";
  }

  @Test
  void the_watch_reports_a_new_address_once() {
    var workers = new SteppedWorkers();
    var reasons = new ArrayList<String>();
    machine.ipv4 = Optional.of("10.0.0.7");
    AddressDetection.choose(machine, Duration.ZERO).orElseThrow().watch(reasons::add, workers);
    workers.advance(Duration.ofMinutes(1));
    assertEquals(List.of(), reasons);
    machine.ipv4 = Optional.of("10.8.0.2");
    workers.advance(Duration.ofMinutes(1));
    assertEquals(1, reasons.size());
    assertTrue(workers.isIdle());
  }

  @Test
  void an_address_changes_only_when_it_is_gone_and_there_is_another() {
    machine.ipv4 = Optional.of("10.0.0.7");
    var address = AddressDetection.choose(machine, Duration.ZERO).orElseThrow();
    machine.ipv4 = Optional.empty();
    assertEquals(Optional.empty(), address.changeReason(), "the link is down");
    machine.ipv4 = Optional.of("10.8.0.2");
    machine.addresses.add("10.0.0.7");
    assertEquals(Optional.empty(), address.changeReason(), "a VPN has taken the default route");
    machine.addresses.clear();
    assertTrue(address.changeReason().orElseThrow().contains("from 10.0.0.7 to 10.8.0.2"));
  }
}
