package dev.keelson.agent.volume.home;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the pods that use a local volume, and delays new ones. A pod uses a volume once it has a link to the data.
 * Thread-safe.
 */
public final class VolumeGate {
  private static final String LINKS = "volumes/kubernetes.io~local-volume";
  private static final Wait STOP_WAIT = Wait.atMost(Duration.ofMinutes(2)).every(Duration.ofMillis(50));
  private static final Wait SERVING_WAIT = Wait.atMost(Duration.ofSeconds(15)).every(Duration.ofMillis(50));

  private final Path pods;
  private final Path volumes;
  private final Set<String> blocked = new HashSet<>();
  /** The replicated volumes that pods may use. */
  private final Set<String> served = new HashSet<>();
  private volatile Consumer<String> demandListener = _ -> { };

  VolumeGate(Path pods, Path volumes) {
    this.pods = pods;
    this.volumes = volumes;
  }

  /** No pod starts to use the volume until the result is closed. Waits for other holders; not reentrant. */
  public synchronized Closeable block(String volume) throws InterruptedException {
    while (!blocked.add(volume)) {
      wait();
    }
    var closed = new AtomicBoolean();
    return () -> {
      if (!closed.getAndSet(true)) {
        release(volume);
      }
    };
  }

  private synchronized void release(String volume) {
    blocked.remove(volume);
    notifyAll();
  }

  /** Sets the receiver of the replicated volumes that pods wait for. It must not block. */
  public void onDemand(Consumer<String> listener) {
    demandListener = listener;
  }

  public synchronized void setServed(String volume, boolean isServed) {
    if (isServed) {
      served.add(volume);
    } else {
      served.remove(volume);
    }
  }

  private synchronized boolean isServed(String volume) {
    return served.contains(volume);
  }

  /** Like {@link #block}, once this node is the primary of a replicated volume and has mounted it. */
  public Closeable blockServed(String volume) throws IOException, InterruptedException {
    demandListener.accept(volume);
    if (SERVING_WAIT.until(() -> isServed(volume))) {
      var blocking = block(volume);
      if (isServed(volume)) {
        return blocking;
      }
      blocking.close();
    }
    throw new IOException("the replicated volume is not mounted on this node yet; it may be new, or in use on the other"
        + " node; \"keelson volumes\" shows the state of its copies");
  }

  /**
   * Waits until only active pods use the volume, and returns them. A force-deleted pod is no longer active, but can
   * write until its containers have stopped; its links are removed after that.
   */
  public List<Pod> awaitUsers(String volume, Supplier<List<Pod>> active) throws IOException, InterruptedException {
    return STOP_WAIT.<List<Pod>, IOException>untilPresent(() -> {
      var uids = linkedPodUids(volumes.resolve(volume));
      var users = active.get().stream().filter(pod -> uids.contains(pod.uid())).toList();
      return users.size() == uids.size() ? Optional.of(users) : Optional.empty();
    }).orElseThrow(() ->
        new IOException("a deleted or terminated pod has not released volume " + volume + "; see the agent's log"));
  }

  boolean isUsed(Path home) throws IOException {
    return !linkedPodUids(home).isEmpty();
  }

  /** Whether the pods that use a home, if any, are all terminating or gone from the API. */
  boolean isBeingReleased(Path home, List<Pod> active) throws IOException {
    var uids = linkedPodUids(home);
    return active.stream().filter(pod -> uids.contains(pod.uid())).allMatch(Pod::isDeleting);
  }

  /** Returns the pods that use a home, even those that are gone from the API. */
  public List<String> linkedPodUids(Path home) throws IOException {
    return OwnedFiles.entries(pods).stream().filter(pod -> Files.isDirectory(pod) && uses(pod, home))
        .map(pod -> String.valueOf(pod.getFileName())).toList();
  }

  private static boolean uses(Path pod, Path home) {
    try (var links = Files.newDirectoryStream(pod.resolve(LINKS))) {
      for (var link : links) {
        if (Files.readSymbolicLink(link).startsWith(home) || leadsTo(link, home)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException | DirectoryIteratorException _) {
      return false; // it has no claims, or is being removed
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Compares real paths, because the volumes may have been moved to another disk behind a symbolic link. */
  private static boolean leadsTo(Path link, Path home) throws IOException {
    return Files.readSymbolicLink(link).toString().contains(home.getFileName().toString())
        && Files.exists(link) && link.toRealPath().startsWith(home);
  }
}
