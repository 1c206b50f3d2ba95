package dev.keelson.orchestrator.operations.restore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.api.etcd.offline.Successor;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts the Kubernetes state when a restored store continues as a new cluster: {@link #startNewCluster} edits the
 * files, and {@link #announce} notifies the nodes once the first server runs.
 *
 * @param dataDirectory the data directory of the restored member
 */
public record RestoredCluster(Path dataDirectory) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoredCluster.class);

  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(1));

  /** The leases of the lost servers. They are deleted, so that the new server need not wait until they expire. */
  private static final List<String> SERVER_LEASES = List.of("/registry/masterleases/",
      "/registry/leases/kube-system/kube-controller-manager", "/registry/leases/kube-system/kube-scheduler",
      "/registry/leases/kube-system/keelson-api-address-");

  /** The content of a marker file that exists until the nodes have been notified. */
  record PendingNotice(long revision) {}

  /** Whether the state has that Node. False if Nodes are encrypted. */
  public boolean hasNode(String name, String uid) throws IOException {
    return new Successor(dataDirectory).get("/registry/minions/" + name)
        .flatMap(value -> Records.decode(value, JsonNode.class))
        .filter(node -> Node.of(node).uid().equals(uid)).isPresent();
  }

  /** The values of the flags that servers inherit from the state. */
  public List<String> sharedValues() throws IOException {
    return new Successor(dataDirectory).get("/registry/keelson/settings")
        .flatMap(value -> Records.decode(value, JsonNode.class)).stream()
        .flatMap(settings -> settings.path("flags").valueStream()).map(JsonNode::asText).toList();
  }

  /** See {@link Successor#bootstrap}. */
  public void startNewCluster(List<String> peerUrls, Path replaced, Instant now) throws IOException,
      DirectoryException {
    long revision = new Successor(dataDirectory).bootstrap(peerUrls, SERVER_LEASES, replaced, now);
    Records.write(file(), new PendingNotice(revision));
  }

  /**
   * Publishes the {@link RestoreNotice} if that is due; closing the result stops it. Runs in the background, because a
   * webhook that is down must not prevent a start.
   */
  public AutoCloseable announce(ApiServer server) throws IOException {
    var due = Records.read(file(), PendingNotice.class);
    return due.isEmpty() ? () -> { } : Workers.SYSTEM.named("restore-notice").backoff(BACKOFF)
        .start(() -> publish(new RestoreNotice(server.client(User.SERVER)), due.get().revision()))::cancel;
  }

  private Next publish(RestoreNotice notice, long revision) {
    try {
      notice.publish(revision);
      Files.deleteIfExists(file());
      return Next.done();
    } catch (IOException | Refusal failed) {
      LOG.warn("Failed to tell the nodes that the cluster was restored; will retry: {}", failed.getMessage());
      return Next.retry();
    }
  }

  private Path file() {
    return dataDirectory.resolve("member").resolve("restored.json");
  }
}
