package dev.keelson.agent.plugin;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the directory in which plugins create their registration sockets. The worker "plugin registry" owns all
 * fields; {@link #close} is for any thread.
 */
public final class PluginRegistry implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginRegistry.class);
  private static final int DEPTH_MAX = 4;
  private static final int SOCKETS_MAX = 128;
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final PluginDirectories directories;
  private final Map<String, PluginHandler> handlers;
  private final Worker worker =
      Workers.SYSTEM.named("plugin registry").dieOnFailure().retryAfter(RETRY).cleanUp(this::cancelSockets)
          .build(this::watch);
  private final Map<Socket, Worker> sockets = new HashMap<>();
  private boolean reported;

  /** A plugin that restarts creates another socket at the same path. */
  private record Socket(Path path, FileTime modified) {}

  private PluginRegistry(PluginDirectories directories, Map<String, PluginHandler> handlers) {
    this.directories = directories;
    this.handlers = Map.copyOf(handlers);
  }

  /** The keys of {@code handlers} are the types of plugins, such as {@code DRAPlugin}. */
  public static PluginRegistry start(PluginDirectories directories, Map<String, PluginHandler> handlers) {
    var registry = new PluginRegistry(directories, handlers);
    registry.worker.start();
    return registry;
  }

  private Next watch() throws InterruptedException {
    try (var watcher = directories.registry().getFileSystem().newWatchService()) {
      scanOnChanges(watcher);
    } catch (IOException failed) {
      if (!reported) {
        LOG.warn("Failed to watch {} for plugins; will retry: {}", directories.registry(), Causes.of(failed));
      }
      reported = true;
    }
    return Next.retry();
  }

  private void cancelSockets() {
    sockets.values().forEach(Worker::cancel);
  }

  private void scanOnChanges(WatchService watcher) throws IOException, InterruptedException {
    while (true) {
      directories.create(); // each time, because they may have been removed
      var found = new HashSet<Socket>();
      scan(directories.registry(), DEPTH_MAX, watcher, found);
      sockets.keySet().stream().filter(socket -> !found.contains(socket)).toList()
          .forEach(socket -> Objects.requireNonNull(sockets.remove(socket)).cancel());
      found.forEach(socket -> sockets.computeIfAbsent(socket,
          _ -> Workers.SYSTEM.named("plugin").start(new PluginSocket(socket.path(), handlers))));
      for (var key = watcher.take(); key != null; key = watcher.poll()) {
        key.pollEvents();
        key.reset();
      }
    }
  }

  /** The watch comes before the listing, so that no socket is missed. */
  private static void scan(Path path, int depth, WatchService watcher, Set<Socket> found) throws IOException {
    try {
      var file = Files.readAttributes(path, BasicFileAttributes.class);
      if (file.isOther() && found.size() < SOCKETS_MAX) {
        found.add(new Socket(path, file.lastModifiedTime()));
      } else if (file.isDirectory() && depth > 0) {
        path.register(watcher, ENTRY_CREATE, ENTRY_DELETE);
        for (var entry : OwnedFiles.entries(path)) {
          if (!entry.getFileName().toString().startsWith(".")) {
            scan(entry, depth - 1, watcher, found);
          }
        }
      }
    } catch (NoSuchFileException removed) {
      // Its directory reports the removal, which leads to another scan.
    }
  }

  /** Stops watching. Afterwards the directories are not created again. */
  @Override
  public void close() {
    worker.close();
  }
}
