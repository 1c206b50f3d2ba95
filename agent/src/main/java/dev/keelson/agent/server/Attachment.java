package dev.keelson.agent.server;

import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.agent.server.stream.StreamProxy.StreamOptions;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Attaches clients to the main process of a container.
 *
 * <p>{@code kubectl run -i IMAGE -- echo hello} attaches when the container is reported as running. By then its process
 * may already have written everything and exited, and the runtime, which notices that a moment later, would attach the
 * client to nothing. An error is better, because kubectl then shows the log. So a container that started recently and
 * has already written to its log gets some time to exit.
 */
final class Attachment {
  private static final Duration RECENT_START = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** A busy runtime needs a second to notice an exit. A container that keeps running delays the client that long. */
  private static final int CHECKS_MAX = 10;

  private final Streams streams;
  private final InstantSource clock;

  Attachment(Streams streams, InstantSource clock) {
    this.streams = streams;
    this.clock = clock;
  }

  /** Returns the runtime's URL for attaching. Fails with the runtime's error if the container has exited. */
  URI open(ContainerReference containerReference, PodContainer container, StreamOptions ends)
      throws IOException, InterruptedException {
    var checks = Wait.forAttempts(CHECKS_MAX + 1).every(PAUSE).start();
    while (true) {
      var uri = streams.attach(container.id(), ends.stdin(), ends.stdout(), ends.stderr(), ends.tty());
      boolean mayExit = startedRecently(containerReference) && hasOutput(container.log());
      if (!mayExit || !checks.awaitNext()) {
        return uri;
      }
    }
  }

  private boolean startedRecently(ContainerReference containerReference) {
    var since = containerReference.status().state().running().startedAt();
    return since.isPresent() && clock.instant().isBefore(since.get().plus(RECENT_START));
  }

  private static boolean hasOutput(Path log) throws IOException {
    return Files.exists(log) && Files.size(log) > 0;
  }
}
