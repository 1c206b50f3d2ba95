package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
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
   * @param own whether it is the agent's own containerd
   * @throws IOException if it runs but does not serve CRI, which waiting does not change
   */
  public static VersionResponse await(Cri cri, Path socket, boolean own, InstantSource clock)
      throws IOException, InterruptedException {
    return await(cri, socket, own, clock, LOG::error);
  }

  static VersionResponse await(Cri cri, Path socket, boolean own, InstantSource clock, Consumer<String> errors)
      throws IOException, InterruptedException {
    var start = clock.instant();
    var nextReport = FIRST_REPORT;
    while (true) {
      try {
        return cri.version();
      } catch (CriFailure failure) {
        if (failure.isUnimplemented()) {
          throw new IOException("the container runtime at " + socket + " does not serve CRI v1 (" + failure.text()
              + "): " + remedy(own), failure);
        }
        var waited = Duration.between(start, clock.instant());
        if (waited.compareTo(nextReport) >= 0) {
          nextReport = waited.plus(REPORT_PERIOD);
          errors.accept("Failed to reach the container runtime at %s for %d s; will keep trying: %s; %s".formatted(
              socket, waited.toSeconds(), failure.text(),
              own ? "see containerd.log in the data directory" : "start the runtime, or correct --runtime-endpoint"));
        }
        Thread.sleep(waited.compareTo(FIRST_REPORT) < 0 ? FIRST_PAUSE : LATER_PAUSE);
      }
    }
  }

  private static String remedy(boolean own) {
    return own ? "install containerd 1.6 or later, or look for \"failed to load plugin\" in containerd.log in the data"
        + " directory"
        : "remove \"cri\" from disabled_plugins in /etc/containerd/config.toml and run \"systemctl restart"
        + " containerd\", or remove --runtime-endpoint so that the agent runs its own containerd";
  }
}
