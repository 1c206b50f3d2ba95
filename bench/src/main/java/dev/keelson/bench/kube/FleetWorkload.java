package dev.keelson.bench.kube;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import java.util.ArrayList;
import java.util.List;

/**
 * The applications of a large cluster, in the proportions of Kubernetes' load test: a namespace has 3,000 pods, half
 * of them in Deployments of 5, and a quarter each in Deployments of 30 and 250. Every second Deployment has a Service.
 */
final class FleetWorkload {
  private static final int NAMESPACE_PODS = 3_000;
  private static final int BLOCK_PODS = 1_000;
  private static final int LARGE = 250;
  private static final int MEDIUM = 30;
  private static final int SMALL = 5;

  private FleetWorkload() {}

  /** One Deployment. The first one in a namespace also creates the namespace. */
  record Application(String namespace, String name, int pods, boolean hasService, boolean isFirst) {
    /** Returns false if the Deployment already exists. */
    boolean create(ApiClient client) {
      if (isFirst) {
        var created = Namespace.empty();
        created.editMetadata().setName(namespace);
        client.createIfAbsent(Namespace.TYPE, "", created);
      }
      if (hasService) {
        client.createIfAbsent(ResourceTypes.SERVICES, namespace, Manifests.service(name));
      }
      return client.createIfAbsent(ResourceTypes.DEPLOYMENTS, namespace, Manifests.deployment(name, pods));
    }
  }

  /** Returns applications with exactly this many pods in total, in order of creation. */
  static List<Application> of(int pods) {
    var all = new ArrayList<Application>();
    for (int created = 0; created < pods; created += all.getLast().pods()) {
      int size = Math.min(size(created % BLOCK_PODS), pods - created);
      all.add(new Application("fleet-" + created / NAMESPACE_PODS, "app-" + all.size(), size, all.size() % 2 == 0,
          created % NAMESPACE_PODS == 0));
    }
    return all;
  }

  private static int size(int createdInBlock) {
    if (createdInBlock == 0) {
      return LARGE;
    }
    return createdInBlock + MEDIUM <= BLOCK_PODS / 2 ? MEDIUM : SMALL;
  }
}
