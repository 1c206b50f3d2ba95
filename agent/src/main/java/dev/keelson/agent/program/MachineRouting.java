package dev.keelson.agent.program;

import dev.keelson.agent.node.AddressDetection;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.serving.http.HostAddress;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the source addresses of this machine's routes, to detect the node's address.
 *
 * @param servers the hosts of the API servers
 */
record MachineRouting(List<String> servers) implements AddressDetection.Routing {
  /** Waits for the node's address, and makes the agent exit when it changes. */
  static String nodeAddress(List<Path> kubeconfigs, Path data, Closer parts, AgentLifecycle life)
      throws IOException, InterruptedException {
    var hosts = new ArrayList<String>();
    for (var file : kubeconfigs) {
      Optional.ofNullable(URI.create(Kubeconfig.read(file).server()).getHost()).ifPresent(hosts::add);
    }
    var address = parts.add(AddressDetection.await(new MachineRouting(hosts), data));
    address.watch(life::exit);
    return address.address();
  }

  @Override
  public Optional<String> ipv4Default() {
    return sourceAddressFor(HostAddress.REMOTE_IPV4);
  }

  @Override
  public Optional<String> ipv6Default() {
    return sourceAddressFor(HostAddress.REMOTE_IPV6);
  }

  @Override
  public Optional<String> towardsServer() {
    return resolved().flatMap(server -> sourceAddressFor(server).stream()).findFirst();
  }

  @Override
  public boolean isServerOnLoopback() {
    return resolved().anyMatch(InetAddress::isLoopbackAddress);
  }

  @Override
  public boolean has(String address) {
    try {
      return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(address)) != null;
    } catch (SocketException unknown) {
      return true; // The list fails while an interface is being removed.
    }
  }

  private Stream<InetAddress> resolved() {
    return servers.stream().flatMap(host -> {
      try {
        return Arrays.stream(InetAddress.getAllByName(host));
      } catch (UnknownHostException notYet) {
        return Stream.empty();
      }
    });
  }

  private static Optional<String> sourceAddressFor(InetAddress destination) {
    return HostAddress.sourceAddressFor(destination)
        .filter(own -> !own.isLoopbackAddress() && !own.isLinkLocalAddress())
        .flatMap(own -> IpSyntax.parse(own.getHostAddress().replaceFirst("%.*", ""))).map(IpSyntax::text);
  }
}
