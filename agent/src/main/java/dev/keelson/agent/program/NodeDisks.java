package dev.keelson.agent.program;

import dev.keelson.agent.eviction.Threshold;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.agent.node.Pressure;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.gc.LogDisk;
import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the file systems of images and logs, and reports disk pressure if that of the logs is full. Thread-safe. */
final class NodeDisks {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDisks.class);

  private final Consumer<Set<Pressure>> onPressure;
  private Set<Pressure> fromEviction = Set.of();
  private boolean logsFull;

  /** @param onPressure is called with the resources that are short, whenever they may have changed */
  NodeDisks(Consumer<Set<Pressure>> onPressure) {
    this.onPressure = onPressure;
  }

  /** Returns a directory on the runtime's image file system, or {@code data} if that is not visible here. */
  static Path images(Cri cri, Path data) {
    try {
      return cri.images().directory().filter(Files::isDirectory).orElse(data);
    } catch (CriFailure failed) {
      LOG.warn("Failed to query the runtime's image file system: {}; using that of {}", failed.text(), data);
      return data;
    }
  }

  /** Empty if the logs are on the data disk, which eviction watches. */
  Optional<LogDisk> logs(Path logs, AgentSettings settings, EventRecorder events) {
    try {
      if (Files.getAttribute(Files.createDirectories(logs), "unix:dev")
          .equals(Files.getAttribute(settings.data(), "unix:dev"))) {
        return Optional.empty();
      }
    } catch (IOException failed) {
      LOG.warn("Failed to find the file system of {}: {}", logs, Causes.of(failed));
    }
    return Optional.of(new LogDisk(logs, new NativeLinux()::space,
        size -> Threshold.minimumFree(settings.limits().eviction().hard(), Resource.DISK, size).value(), problem -> {
          problem.ifPresent(text -> {
            LOG.warn("{}", text);
            events.record(NodeEvents.reference(settings.name()), EventType.WARNING, "LogDiskFull", text);
          });
          setLogsFull(problem.isPresent());
        }));
  }

  synchronized void setEvictionPressures(Set<Pressure> pressures) {
    fromEviction = pressures;
    report();
  }

  synchronized void setLogsFull(boolean full) {
    logsFull = full;
    report();
  }

  private void report() {
    var all = new HashSet<>(fromEviction);
    if (logsFull) {
      all.add(Pressure.DISK);
    }
    onPressure.accept(Set.copyOf(all));
  }
}
