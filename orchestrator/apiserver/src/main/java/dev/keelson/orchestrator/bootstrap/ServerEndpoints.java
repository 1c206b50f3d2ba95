package dev.keelson.orchestrator.bootstrap;

import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.EndpointAddress;
import dev.keelson.orchestrator.types.core.v1.EndpointPort;
import dev.keelson.orchestrator.types.core.v1.EndpointSubset;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.discovery.v1.AddressType;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointConditions;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Maintains the endpoints of the service {@code kubernetes}: the addresses of all running API servers (kube-apiserver's
 * lease reconciler). All servers write the same, so it does not matter which one does.
 */
public final class ServerEndpoints {
  /** How often a server announces itself. kube-apiserver's 10 s would send pods to a dead server for up to 25 s. */
  public static final Duration RENEW_INTERVAL = Duration.ofSeconds(4);

  /** A server that has missed two rounds is removed. */
  private static final Duration TTL = Duration.ofSeconds(9);

  /** A few are enough: a conflict means that another server wrote the same, and the next round is soon. */
  private static final int ATTEMPTS_MAX = 3;

  private final ClusterObjects objects;
  private final ServerRegistry registry;
  private final String address;
  private final int securePort;

  /** @param address the address at which others reach this server */
  public ServerEndpoints(ClusterObjects objects, ServerRegistry registry, String address, int securePort) {
    this.objects = objects;
    this.registry = registry;
    this.address = address;
    this.securePort = securePort;
  }

  /**
   * Renews the entry of this server, and updates the endpoints to all running servers. A server that only listens on
   * loopback has no endpoint, because others cannot reach it, and because endpoints must not contain such addresses.
   */
  public void reconcile() {
    if (address.startsWith("127.") || address.equals("::1")) {
      return;
    }
    registry.announce(address, TTL);
    write();
  }

  /** Removes this server from the endpoints. Returns whether it was an endpoint, and another server still is. */
  public boolean leave() {
    var before = registry.liveAddresses();
    registry.withdraw(address);
    write();
    return before.contains(address) && before.size() > 1;
  }

  private void write() {
    // The servers are read after each object. Otherwise one that has just left could be written back.
    write(Endpoints.TYPE, endpoints -> endpoints(endpoints, new TreeSet<>(registry.liveAddresses())));
    write(EndpointSlice.TYPE, slice -> slice(slice, new TreeSet<>(registry.liveAddresses())));
  }

  private <T extends ApiObject> void write(ObjectType<T> type, UnaryOperator<T> fill) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      var stored = objects.find(type, "default", "kubernetes");
      if (stored.isEmpty()) {
        if (objects.create(type, fill.apply(type.create()))) {
          return;
        }
        continue;
      }
      var desired = fill.apply(type.view(stored.get().tree().deepCopy()));
      if (desired.equals(stored.get()) || objects.replace(type, desired)) {
        return;
      }
    }
  }

  private Endpoints endpoints(Endpoints endpoints, SortedSet<String> addresses) {
    setIdentity(endpoints).editLabels().put("endpointslice.kubernetes.io/skip-mirror", "true");
    endpoints.removeSubsets();
    if (!addresses.isEmpty()) {
      endpoints.editSubsets().add(EndpointSubset.empty()
          .setAddresses(addresses.stream().map(each -> EndpointAddress.empty().setIp(each)).toList())
          .setPorts(List.of(port())));
    }
    return endpoints;
  }

  private EndpointSlice slice(EndpointSlice slice, SortedSet<String> addresses) {
    slice.setAddressType(AddressType.IPV4);
    setIdentity(slice).editLabels().put(SliceLabels.SERVICE_NAME, "kubernetes");
    slice.setEndpoints(addresses.stream().map(each -> Endpoint.empty().setAddresses(List.of(each))
        .setConditions(EndpointConditions.empty().setReady(true))).toList());
    // The ports of both groups have the same fields, and their views have the same name.
    return slice.setPorts(List.of(dev.keelson.orchestrator.types.discovery.v1.EndpointPort.of(port().json())));
  }

  private static ObjectMeta setIdentity(ApiObject object) {
    return object.editMetadata().setName("kubernetes").setNamespace("default");
  }

  private EndpointPort port() {
    return EndpointPort.empty().setName("https").setPort(securePort).setProtocol(Protocol.TCP);
  }
}
