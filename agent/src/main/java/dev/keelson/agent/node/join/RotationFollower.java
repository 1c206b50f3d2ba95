package dev.keelson.agent.node.join;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.NodeRotation;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches to rotated keys when the node's annotation asks for it, and reports when that is done. The worker "key
 * rotation" does the work; an informer's thread only updates the field {@code annotations}.
 */
public final class RotationFollower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RotationFollower.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));

  private final NodeRotation rotation;
  private final ObjectKey node;
  private final ApiClient client;
  private final Adoption adoption;
  private final Worker worker = Workers.SYSTEM.named("key rotation").dieOnFailure().backoff(BACKOFF)
      .build(this::follow);
  private volatile Annotations annotations = new Annotations("", "");

  private record Annotations(String wanted, String used) {}

  /** Switches to the wanted keys. Must be idempotent. */
  @FunctionalInterface
  public interface Adoption {
    /** Returns what to report, or nothing if the work goes on in the background. */
    Optional<String> adopt(String wanted) throws IOException, InterruptedException;
  }

  private RotationFollower(NodeRotation rotation, String nodeName, ApiClient client, Adoption adoption) {
    this.rotation = rotation;
    this.node = ObjectKey.of(nodeName);
    this.client = client;
    this.adoption = adoption;
  }

  public static RotationFollower start(NodeRotation rotation, String nodeName, ApiClient client, Adoption adoption) {
    var follower = new RotationFollower(rotation, nodeName, client, adoption);
    follower.worker.start();
    return follower;
  }

  /** Handles an update of any Node. */
  public void nodeChanged(Node object) {
    var now = new Annotations(rotation.wanted(object), rotation.used(object));
    if (ObjectKey.of(object).equals(node) && !now.equals(annotations)) {
      annotations = now;
      worker.wake();
    }
  }

  private Next follow() throws InterruptedException {
    var now = annotations;
    if (now.wanted().isEmpty() || now.wanted().equals(now.used())) {
      return Next.idle();
    }
    try {
      var used = adoption.adopt(now.wanted());
      if (used.isPresent() && !used.get().equals(now.used())) {
        var patch = Node.empty();
        patch.editMetadata().editAnnotations().put(rotation.usedAnnotation(), used.get());
        client.patch(Node.TYPE, node, Patch.merge(patch));
        LOG.info("Followed the cluster's key rotation: {}={}", rotation.usedAnnotation(), used.get());
      }
      return used.isPresent() ? Next.idle() : Next.retry();
    } catch (IOException | Refusal | Unreachable failed) {
      LOG.warn("Failed to follow the cluster's key rotation; will retry: {}", failed.getMessage());
      return Next.retry();
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
