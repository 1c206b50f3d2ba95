package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Maintains the endpoints of the service {@code kubernetes}: the addresses of all running API servers (kube-apiserver's
 * lease reconciler). All servers write the same, so it does not matter which one does.
 */
public final class ServerEndpoints {
  /** How often a server announces itself. kube-apiserver's 10 s would send pods to a dead server for up to 25 s. */
  public static final Duration ROUND = Duration.ofSeconds(4);

  /** A server that has missed two rounds is gone. */
  private static final Duration LIFE = Duration.ofSeconds(9);

  /** Servers write the same, so losing to another means that it is done; and the next round is near. */
  private static final int ATTEMPTS_MAX = 3;

  private final ClusterObjects objects;
  private final Presence presence;
  private final String address;
  private final int securePort;

  /**
   * For one server.
   *
   * @param address under which others reach this server
   * @param securePort on which it listens
   */
  public ServerEndpoints(ClusterObjects objects, Presence presence, String address, int securePort) {
    this.objects = objects;
    this.presence = presence;
    this.address = address;
    this.securePort = securePort;
  }

  /**
   * One round: renews the entry of this server, and updates the endpoints to all running servers. A server that only
   * listens on loopback has no endpoint, because others cannot reach it, and because endpoints must not contain such
   * addresses.
   */
  public void reconcile() {
    if (address.startsWith("127.") || address.equals("::1")) {
      return;
    }
    presence.announce(address, LIFE);
    write();
  }

  /** This server takes no more requests. Returns whether it was an endpoint, and another server still is. */
  public boolean leave() {
    var before = presence.present();
    presence.withdraw(address);
    write();
    return before.contains(address) && before.size() > 1;
  }

  private void write() {
    // The servers are read after each object. Otherwise one that has just left could be written back.
    write("", "endpoints", endpoints -> endpoints(endpoints, new TreeSet<>(presence.present())));
    write("discovery.k8s.io", "endpointslices", slice -> slice(slice, new TreeSet<>(presence.present())));
  }

  private void write(String group, String plural, UnaryOperator<ObjectNode> fill) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      var stored = objects.find(group, plural, "default", "kubernetes");
      if (stored.isEmpty()) {
        if (objects.create(group, plural, fill.apply(JsonNodeFactory.instance.objectNode()))) {
          return;
        }
        continue;
      }
      var desired = fill.apply(stored.get().deepCopy());
      if (desired.equals(stored.get()) || objects.replace(group, plural, desired)) {
        return;
      }
    }
  }

  private ObjectNode endpoints(ObjectNode endpoints, SortedSet<String> addresses) {
    endpoints.put("apiVersion", "v1").put("kind", "Endpoints");
    name(endpoints).put("endpointslice.kubernetes.io/skip-mirror", "true");
    endpoints.remove("subsets");
    if (!addresses.isEmpty()) {
      var subset = endpoints.putArray("subsets").addObject();
      var array = subset.putArray("addresses");
      addresses.forEach(each -> array.addObject().put("ip", each));
      port(subset);
    }
    return endpoints;
  }

  private ObjectNode slice(ObjectNode slice, SortedSet<String> addresses) {
    slice.put("apiVersion", "discovery.k8s.io/v1").put("kind", "EndpointSlice").put("addressType", "IPv4");
    name(slice).put("kubernetes.io/service-name", "kubernetes");
    var endpoints = slice.putArray("endpoints");
    for (var each : addresses) {
      var endpoint = endpoints.addObject();
      endpoint.putArray("addresses").add(each);
      endpoint.putObject("conditions").put("ready", true);
    }
    port(slice);
    return slice;
  }

  private static ObjectNode name(ObjectNode object) {
    var metadata = object.withObjectProperty("metadata").put("name", "kubernetes").put("namespace", "default");
    return metadata.withObjectProperty("labels");
  }

  private void port(ObjectNode owner) {
    owner.putArray("ports").addObject().put("name", "https").put("port", securePort).put("protocol", "TCP");
  }
}
