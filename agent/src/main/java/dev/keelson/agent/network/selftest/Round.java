package dev.keelson.agent.network.selftest;

import dev.keelson.agent.network.dns.DnsProbe;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.selftest.Failure.Symptom;
import dev.keelson.agent.network.selftest.SelfTestSettings.Dns;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends the packets of all checks once. Each check has a new socket, because firewalls let established flows pass. The
 * kernel completes TCP handshakes by itself, so they do not depend on how much CPU the agent gets.
 */
record Round(TestPods pods, Set<Check> checks, Optional<Dns> dns, Duration timeout) {
  private static final int DNS_PORT = 53;

  /** Runs the checks, and returns those that have failed. Throws if the test itself does not work. */
  Map<Check, Failure> run() throws IOException {
    var failures = new EnumMap<Check, Failure>(Check.class);
    try (var _ = listen(TestRules.OPEN_PORT); var _ = listen(TestRules.DENIED_PORT)) {
      for (var addresses : pods.addresses()) {
        if (failures.isEmpty()) {
          checkBridge(addresses, failures);
        }
      }
    }
    for (var addresses : pods.addresses()) {
      if (dns.isPresent() && checks.contains(Check.DNS)
          && Family.of(dns.get().address().getAddress()) == addresses.family()) {
        checkDns(addresses, dns.get()).ifPresent(failure -> failures.put(Check.DNS, failure));
      }
    }
    failures.keySet().retainAll(checks);
    return failures;
  }

  private ServerSocketChannel listen(int port) throws IOException {
    var listener = pods.server().runInside(ServerSocketChannel::open);
    try {
      return listener.bind(new InetSocketAddress(port));
    } catch (IOException failed) {
      listener.close();
      throw failed;
    }
  }

  private void checkBridge(TestAddresses addresses, Map<Check, Failure> failures) throws IOException {
    var subnet = addresses.subnet();
    try (var denied = socket()) {
      // This SYN is sent first, so it has been answered or dropped when the next connection is established.
      denied.configureBlocking(false);
      var _ = attempt(() -> denied.connect(new InetSocketAddress(addresses.server(), TestRules.DENIED_PORT)));
      var blocked = connect(addresses.server());
      if (blocked.isPresent()) {
        failures.put(Check.FORWARDING, new Failure(Symptom.NOT_FORWARDED, subnet, blocked.get()));
        return;
      }
      var _ = attempt(denied::finishConnect);
      if (denied.isConnected()) {
        var unfiltered = new Failure(Symptom.NOT_FILTERED, subnet, "");
        failures.put(Check.POLICIES, unfiltered);
        failures.put(Check.SERVICES, unfiltered); // Responses are not translated back either.
        return;
      }
    }
    if (checks.contains(Check.SERVICES)) {
      connect(addresses.gateway())
          .ifPresent(detail -> failures.put(Check.SERVICES, new Failure(Symptom.NOT_TRANSLATED, subnet, detail)));
    }
  }

  /** Returns the error, if there is one. */
  private Optional<String> connect(InetAddress address) throws IOException {
    try (var channel = socket()) {
      return attempt(() ->
          channel.socket().connect(new InetSocketAddress(address, TestRules.OPEN_PORT), (int) timeout.toMillis()));
    }
  }

  /** Opens a socket that closes with a reset, which leaves no state in either namespace. */
  private SocketChannel socket() throws IOException {
    return pods.client().runInside(SocketChannel::open).setOption(StandardSocketOptions.SO_LINGER, 0);
  }

  private Optional<Failure> checkDns(TestAddresses addresses, Dns server) throws IOException {
    Optional<String> fromPod;
    try (var channel = pods.client().runInside(DatagramChannel::open)) {
      var queried = new InetSocketAddress(server.address().getAddress(), DNS_PORT);
      fromPod = attempt(() -> DnsProbe.query(channel.socket(), queried, server.domain(), timeout));
    }
    if (fromPod.isEmpty()) {
      return Optional.empty();
    }
    try (var channel = server.nodeSockets().run()) {
      var fromNode = attempt(() -> DnsProbe.query(channel.socket(), server.address(), server.domain(), timeout));
      return Optional.of(new Failure(fromNode.isEmpty() ? Symptom.DNS_UNREACHABLE : Symptom.DNS_DOWN,
          addresses.subnet(), fromNode.orElse(fromPod.get())));
    }
  }

  private interface Exchange {
    void run() throws IOException;
  }

  /** Returns the error, if there is one. */
  private static Optional<String> attempt(Exchange exchange) {
    try {
      exchange.run();
      return Optional.empty();
    } catch (SocketTimeoutException silent) {
      return Optional.of("timed out");
    } catch (PortUnreachableException refused) {
      return Optional.of("port unreachable");
    } catch (IOException failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    }
  }
}
