package dev.keelson.agent.program;

import dev.keelson.agent.eviction.Threshold;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.runtime.archive.ImageArchives;
import dev.keelson.agent.runtime.archive.SharedArchives;
import dev.keelson.base.Product;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.CatalogFollower;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.ImageReport;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.lifecycle.Closer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a node to the images that were loaded on a server. */
final class NodeSharedImages {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSharedImages.class);
  /** How long the first pods of a new node wait, so that they do not ask a registry for an image that is coming. */
  private static final Duration FIRST_FETCH_TIMEOUT = Duration.ofMinutes(1);

  private NodeSharedImages() {}

  static Path directory(AgentSettings settings) {
    return settings.data().resolve(SharedArchives.DIRECTORY);
  }

  static void start(AgentSettings settings, Transport api, ImageArchives archives, boolean online, Closer parts)
      throws InterruptedException {
    boolean isNew = Files.notExists(directory(settings));
    var client = new RestClient(api);
    var follower = parts.add(new CatalogFollower(client));
    follower.start(new SharedArchives(directory(settings), Product.architecture(),
        new FileClient(api).source(FileClient.Scope.CLUSTER), archives, capacity -> reserve(settings, capacity),
        report -> {
          var patch = Node.empty();
          patch.editMetadata().editAnnotations().put(ImageReport.ANNOTATION, report.text());
          client.sendPatch(Node.TYPE, ObjectKey.of(settings.name()), Patch.merge(patch));
        }));
    if (isNew && online && !follower.awaitAttempt(FIRST_FETCH_TIMEOUT)) {
      LOG.info("Starting pods while images are still being fetched from the servers");
    }
  }

  private static long reserve(AgentSettings settings, long capacity) {
    var policy = settings.limits().eviction();
    var thresholds = Stream.concat(policy.hard().stream(), policy.soft().stream()).toList();
    return Math.max(Threshold.minimumFree(thresholds, Resource.DISK, capacity).value(),
        Threshold.minimumFree(thresholds, Resource.IMAGE_DISK, capacity).value());
  }
}
