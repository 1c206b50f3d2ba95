package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the container runtime when the agent starts. An unreachable runtime is reported but waited for without a
 * limit: a restart of the agent would not fix it, and without systemd nothing would start the agent again.
 */
public final class RuntimeStart {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeStart.class);
  /** Short at first, because a runtime that has just been launched responds within a second or two. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LATER_PAUSE = Duration.ofSeconds(1);
  private static final Duration FIRST_REPORT = Duration.ofSeconds(10);
  private static final Duration REPORT_PERIOD = Duration.ofSeconds(30);

  private RuntimeStart() {}

  /**
   * Returns when the runtime responds.
   *
   * @param data the data directory, if the runtime is the agent's own containerd
   * @throws IOException if it runs but does not serve CRI, which waiting does not change
   */
  public static VersionResponse await(Cri cri, Path socket, Optional<Path> data, InstantSource clock)
      throws IOException, InterruptedException {
    return await(cri, socket, data, clock, LOG::error);
  }

  static VersionResponse await(Cri cri, Path socket, Optional<Path> data, InstantSource clock,
      Consumer<String> errors) throws IOException, InterruptedException {
    var start = clock.instant();
    var nextReport = start.plus(FIRST_REPORT);
    var early = Wait.atMost(FIRST_REPORT).every(FIRST_PAUSE).start();
    var later = Wait.forever().every(LATER_PAUSE).start();
    while (true) {
      try {
        return cri.version();
      } catch (CriFailure failure) {
        if (failure.isUnimplemented()) {
          throw new IOException("the container runtime at " + socket + " does not serve CRI v1 (" + failure.text()
              + "): " + remedy(data), failure);
        }
        var now = clock.instant();
        if (!now.isBefore(nextReport)) {
          nextReport = now.plus(REPORT_PERIOD);
          errors.accept("Failed to reach the container runtime at %s for %d s; will keep trying: %s; %s".formatted(
              socket, Duration.between(start, now).toSeconds(), failure.text(),
              data.map(RuntimeStart::logAdvice).orElse("start the runtime, or correct --runtime-endpoint")));
        }
      }
      if (!early.awaitNext()) {
        later.awaitNext();
      }
    }
  }

  private static String remedy(Optional<Path> data) {
    return data.isPresent()
        ? "install containerd 1.6 or later; for \"failed to load plugin\", " + logAdvice(data.get())
        : "remove \"cri\" from disabled_plugins in /etc/containerd/config.toml and run \"systemctl restart"
        + " containerd\", or remove --runtime-endpoint so that the agent runs its own containerd";
  }

  /** Advises renaming the whole directory, because its databases must match its other files. */
  private static String logAdvice(Path data) {
    return "see " + data.resolve("containerd.log") + "; only if it shows a damaged file or database, rename "
        + data.resolve("containerd") + " and reboot (volumes stay, images are pulled again)";
  }
}
