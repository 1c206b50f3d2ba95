package dev.keelson.orchestrator.aggregate;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.discovery.AggregatedVersion;
import dev.keelson.orchestrator.discovery.Priority;
import dev.keelson.orchestrator.relay.Backend;
import dev.keelson.orchestrator.relay.Backend.Role;
import dev.keelson.orchestrator.relay.Destination;
import dev.keelson.orchestrator.relay.Relay;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.types.admissionregistration.v1.ServiceReference;
import dev.keelson.orchestrator.types.apiregistration.v1.APIServiceSpec;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import dev.keelson.orchestrator.webhook.ServiceAddress;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.net.URI;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * An API group and version that another server serves.
 *
 * @param relay forwards requests to that server over mutual TLS
 * @param random chooses among its endpoints
 */
record Registration(String name, APIServiceSpec spec, Relay relay, RandomGenerator random) {
  /** Views the service reference as a webhook's, which has the same fields plus a path. */
  static ServiceReference service(APIServiceSpec spec) {
    return ServiceReference.of(spec.service().json());
  }

  GroupVersion version() {
    return new GroupVersion(spec.group(), spec.version());
  }

  /** @param resources the server's discovery document; absent while the server is unavailable */
  AggregatedVersion serving(APIResourceList resources) {
    return new AggregatedVersion(version(), Priority.of(spec), resources.json());
  }

  /**
   * Returns the service's current endpoints, in random order.
   *
   * @param target path and query
   * @throws CallFailed when it has no endpoints; the message says what is missing
   */
  List<Destination> destinations(Lookup lookup, String target) throws CallFailed {
    return ServiceAddress.endpointUrls(service(spec), lookup, random).stream().map(URI::create)
        .map(address -> new Backend(Role.POD, true, address.getHost().replaceAll("[\\[\\]]", ""), address.getPort()))
        .map(backend -> new Destination(backend, target)).toList();
  }
}
