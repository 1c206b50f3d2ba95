package dev.keelson.orchestrator.client.join;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Map;

/**
 * Tells nodes and joining machines that the cluster was restored. A ConfigMap has the first revision after the restore,
 * and each Node has an annotation until its agent is back.
 */
public record RestoreNotice(ApiClient client) {
  private static final String UNCLAIMED = "keelson.dev/unclaimed-since-restore";
  private static final String REVISION = "revision";

  /** Publishes the notice, which needs an administrator's permissions. Idempotent. */
  public void publish(long revision) {
    map().create();
    map().patch(ConfigMap.empty().setData(Map.of(REVISION, Long.toString(revision))));
    var patch = Node.empty();
    patch.editMetadata().editAnnotations().put(UNCLAIMED, "true");
    for (var node : client.list(Node.TYPE, Selection.ALL, Node::removeStatus)) {
      client.patch(Node.TYPE, ObjectKey.of(node.name()), Patch.merge(patch));
    }
  }

  /** Whether the cluster was restored after it has returned this resource version. */
  public boolean isRestoredSince(String version) {
    return version.matches("\\d{1,18}") && revision() > Long.parseLong(version);
  }

  /** The first revision after the last restore; 0 if there was none. */
  public long revision() {
    return NumberInput.parseAsLong(map().entries().getOrZero(REVISION), 0);
  }

  /** Whether no agent has reported for the node since a restore, so that another machine may take its name. */
  public static boolean isUnclaimed(Node node) {
    return node.metadata().annotations().containsKey(UNCLAIMED);
  }

  /** Removes the annotation. The node's agent calls this. */
  public void claim(String node) {
    var patch = Node.empty();
    patch.editMetadata().editAnnotations().putNull(UNCLAIMED);
    client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(patch));
  }

  private NodeConfigMap map() {
    return new NodeConfigMap(client, "keelson-restore");
  }
}
