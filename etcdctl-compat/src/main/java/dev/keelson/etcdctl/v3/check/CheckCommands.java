package dev.keelson.etcdctl.v3.check;

import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Defines the commands {@code check perf} and {@code check datascale}. */
public final class CheckCommands {
  private CheckCommands() {}

  public static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "check perf" -> new Command<>(
          path, "[options]", "Run a write load and check the cluster's throughput and latency",
          flags("/etcdctl-check-perf/"), List.of("etcdctl check perf --load=m"), PerfCommand::run);
      case "check datascale" -> new Command<>(
          path, "[options]", "Write test keys and report how much memory the first endpoint uses for them",
          flags("/etcdctl-check-datascale/"), List.of("etcdctl check datascale --load=m"), DatascaleCommand::run);
      default -> null;
    };
  }

  private static List<Flag> flags(String prefix) {
    return List.of(Flag.text("load", "s", "workload size: s (small), m (medium), l (large) or xl (extra large)"),
        Flag.text("prefix", prefix, "prefix of the test keys"),
        Flag.bool("auto-compact", "compact the history after the test"),
        Flag.bool("auto-defrag", "defragment the endpoints after the test"));
  }
}
