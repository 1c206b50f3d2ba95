package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.join.ReservedNames;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which names a node's serving certificate may have without an administrator's approval. A node reports its own
 * addresses, and the API server's certificate has the same CA, so addresses of other nodes and of the API are rejected.
 */
final class ServingRules {
  private static final Pattern SERVICE_NAME = Pattern.compile("kubernetes(\\.default)?|.*\\.svc(\\..*)?");

  private ServingRules() {}

  /**
   * Returns why the node may not have these names; empty if it may.
   *
   * @param apiAddresses the addresses of the Service {@code kubernetes}, and the virtual address of the API servers
   */
  static Optional<String> rejectionReason(String node, ServingNames names, Lister<Node> nodes,
      Collection<InetAddress> apiAddresses) {
    var own = nodes.get(ObjectKey.of(node));
    if (own.isEmpty()) {
      return Optional.of("the node is not registered");
    }
    for (var host : names.hosts()) {
      if (!host.equals(node) || SERVICE_NAME.matcher(host.toLowerCase(Locale.ROOT)).matches()) {
        return Optional.of(host + " is not the node's name, or is the name of a Service");
      }
    }
    for (var address : names.addresses()) {
      var text = IpSyntax.text(address);
      if (addresses(own.get()).noneMatch(address::equals)) {
        return Optional.of(text + " is not in the node's status");
      }
      if (apiAddresses.contains(address)) {
        return Optional.of(text + " is an address of the Kubernetes API");
      }
      var other = nodes.all().stream().filter(each -> addresses(each).anyMatch(address::equals))
          .map(Node::name).filter(name -> !name.equals(node)).findFirst();
      if (other.isPresent()) {
        return Optional.of(text + " is also an address of node " + other.get());
      }
    }
    return Optional.empty();
  }

  /** Returns which of the names belongs to the API, unless the node runs on a server. */
  static Optional<String> reservedName(String node, ServingNames names, ReservedNames reserved) {
    return Stream.concat(names.hosts().stream().filter(reserved::hasHost),
            names.addresses().stream().map(IpSyntax::text).filter(reserved.addresses()::contains))
        .filter(_ -> !reserved.servers().contains(node)).findFirst()
        .map(name -> name + " is in the certificate of an API server");
  }

  private static Stream<InetAddress> addresses(Node node) {
    return node.status().addresses().stream().filter(each -> each.type().endsWith("IP"))
        .flatMap(each -> IpSyntax.parse(each.address()).stream());
  }
}
