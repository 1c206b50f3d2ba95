package dev.keelson.orchestrator.program;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the control plane label on the Node of this server. The server sets it, because NodeRestriction forbids that to
 * agents. An agent can report any address, but its certificate fixes its name, so the Node must match in both.
 *
 * @param name the name of the server's Node, if it has one
 * @param addresses the server's addresses
 */
record ControlPlaneLabel(ApiClient client, String name, List<String> addresses) {
  static final String LABEL = "node-role.kubernetes.io/control-plane";
  private static final Logger LOG = LoggerFactory.getLogger(ControlPlaneLabel.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));

  /** Starts the worker "control-plane-label", which runs until the result is closed. */
  AutoCloseable start() {
    var key = ObjectKey.of(name);
    var selection = Selection.ofFields("metadata.name=" + name);
    var informer = TypedInformer.start(client, Node.TYPE, selection, SystemRandom.seeded());
    var worker = Workers.SYSTEM.named("control-plane-label").backoff(BACKOFF)
        .onFailure(failed ->
            LOG.warn("Failed to add the label {} to node {}; will retry: {}", LABEL, name, Causes.of(failed)))
        .start(() -> {
          informer.lister().get(key).ifPresent(this::reconcile);
          return Next.idle();
        });
    var _ = informer.listen((_, after) -> after.filter(this::needsLabel).ifPresent(_ -> worker.wake()));
    return () -> {
      worker.cancel();
      informer.close();
    };
  }

  void reconcile(Node node) {
    if (needsLabel(node)) {
      var patch = Node.empty();
      patch.editMetadata().editLabels().put(LABEL, "");
      client.sendPatch(Node.TYPE, ObjectKey.of(name), Patch.merge(patch));
    }
  }

  private boolean needsLabel(Node node) {
    var own = addresses.stream().flatMap(address -> IpSyntax.parse(address).stream()).toList();
    return !node.metadata().labels().containsKey(LABEL) && node.status().addresses().stream()
        .flatMap(address -> IpSyntax.parse(address.address()).stream()).anyMatch(own::contains);
  }
}
