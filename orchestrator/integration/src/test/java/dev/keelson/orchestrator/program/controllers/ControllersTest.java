package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.serving.lifecycle.Closer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ControllersTest {
  private static final ResourceType BINDINGS =
      new ResourceType("rbac.authorization.k8s.io", "v1", "clusterrolebindings", "ClusterRoleBinding");

  @TempDir
  private Path directory;

  /** The garbage collector follows all kinds, of which some cannot be listed; quotas need those of the core alone. */
  @Test
  void a_kind_that_cannot_be_listed_holds_up_only_who_follows_it() {
    try (var api = LiveApi.start(directory); var parts = new Closer()) {
      var client = api.admin();
      client.create(ResourceTypes.CLUSTER_ROLES, "", Yaml.object("""
          metadata: {name: core-reader}
          rules: [{apiGroups: [''], resources: ['*'], verbs: [list, watch]}]
          """));
      client.create(BINDINGS, "", Yaml.object("""
          metadata: {name: core-reader}
          roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: core-reader}
          subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: core-reader}]
          """));
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {pods: 1}}}"));
      var roster = new ControllerRoster(new ControllerSettings(
          List.of("garbage-collector", "resourcequota"), Optional.empty(), "", Optional.empty(),
          ClusterNetwork.DEFAULT, ControllerKeys.none(List.of()), true));
      var informers = new InformerPool(api.user("core-reader"), new SplittableRandom(1));
      parts.add(new Controllers(accounts(api), informers, roster, InstantSource.system(), new SplittableRandom(1),
          new WorkMetrics()).run());
      new Eventually(api, ResourceTypes.RESOURCE_QUOTAS).that(() -> "nobody counts", () ->
          client.get(ResourceTypes.RESOURCE_QUOTAS, new ObjectKey("default", "q")).path("status").has("used"));
    }
  }

  private static Controllers.Accounts accounts(LiveApi api) {
    return new Controllers.Accounts() {
      @Override
      public ApiClient program() {
        return api.user("system:kube-controller-manager");
      }

      @Override
      public ApiClient account(String name) {
        return api.account(name);
      }
    };
  }
}
