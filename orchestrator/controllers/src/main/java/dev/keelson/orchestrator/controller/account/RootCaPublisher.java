package dev.keelson.orchestrator.controller.account;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.RootCertificates;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Publishes the API's CA certificate in a ConfigMap in every namespace. Runs on ControlLoop workers. */
public final class RootCaPublisher implements Controller {
  private final ApiClient client;
  private final Lister<Namespace> namespaces;
  private final Lister<ConfigMap> configMaps;
  private final Supplier<String> caBundle;

  /** @param caBundle the CA certificates of the API servers, in PEM */
  public RootCaPublisher(ControllerContext context, Supplier<String> caBundle) {
    this.client = context.client();
    this.namespaces = context.informers().of(Namespace.TYPE);
    this.configMaps = context.informers().of(ConfigMap.TYPE);
    this.caBundle = caBundle;
  }

  @Override
  public String name() {
    return "root-ca-certificate-publisher";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Namespace.TYPE);
    sources.on(ConfigMap.TYPE, map -> map.name().equals(RootCertificates.NAME)
        ? Stream.of(ObjectKey.of(map.namespace())) : Stream.empty());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (namespaces.get(key).filter(namespace -> !namespace.isDeleting()).isEmpty()) {
      return Outcome.SETTLED;
    }
    var desired = RootCertificates.configMap(key.name(), caBundle.get());
    var existing = configMaps.get(new ObjectKey(key.name(), RootCertificates.NAME));
    if (existing.isEmpty()) {
      create(key.name(), desired);
    } else if (!isUpToDate(existing.get(), desired)) {
      var repaired = existing.get().copy();
      repaired.setData(desired.data());
      repaired.editMetadata().setAnnotations(desired.metadata().annotations());
      client.update(ConfigMap.TYPE, repaired);
    }
    return Outcome.SETTLED;
  }

  private static boolean isUpToDate(ConfigMap map, ConfigMap desired) {
    return map.data().equals(desired.data()) && map.metadata().annotations().equals(desired.metadata().annotations());
  }

  private void create(String namespace, ConfigMap map) {
    try {
      client.create(ConfigMap.TYPE, namespace, map);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.ALREADY_EXISTS && !refusal.isNamespaceTerminating()) {
        throw refusal;
      }
    }
  }
}
