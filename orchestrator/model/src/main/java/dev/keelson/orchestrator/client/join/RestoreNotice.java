package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * Tells nodes and joining machines that the cluster was restored. A ConfigMap has the first revision after the restore,
 * and each Node has an annotation until its agent is back.
 */
public record RestoreNotice(ApiClient client) {
  private static final String UNCLAIMED = "keelson.dev/unclaimed-since-restore";
  private static final String REVISION = "revision";

  /** For administrators. May be repeated. */
  public void publish(long revision) {
    map().create();
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("data").put(REVISION, Long.toString(revision));
    map().patch(patch);
    for (var node : client.list(ResourceTypes.NODES, Selection.ALL, each -> each.remove("status")).items()) {
      annotate(Metadata.name(node), "true");
    }
  }

  /** Whether the cluster was restored after it has returned this resource version. */
  public boolean isRestoredSince(String version) {
    return version.matches("\\d{1,18}") && map().data().path(REVISION).asLong(0) > Long.parseLong(version);
  }

  /** Whether no agent has reported for the node since a restore, so that another machine may take its name. */
  public static boolean isUnclaimed(JsonNode node) {
    return node.path("metadata").path("annotations").has(UNCLAIMED);
  }

  /** For the node's agent. */
  public void claim(String node) {
    annotate(node, null);
  }

  private void annotate(String node, @Nullable String value) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").putObject("annotations").put(UNCLAIMED, value);
    client.patch(ResourceTypes.NODES, ObjectKey.of(node), Patch.merge(patch));
  }

  private NodeConfigMap map() {
    return new NodeConfigMap(client, "keelson-restore");
  }
}
