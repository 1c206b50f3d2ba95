package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits for the container runtime when the agent starts. */
public final class RuntimeStart {
  private static final Logger LOG = LoggerFactory.getLogger(RuntimeStart.class);
  private static final Duration PAUSE = Duration.ofMillis(100);

  private RuntimeStart() {}

  /**
   * Returns when the runtime responds.
   *
   * @param own whether it is the agent's own containerd
   * @throws IOException if it runs but does not serve CRI, which waiting does not change
   */
  public static VersionResponse await(Cri cri, Path socket, boolean own) throws IOException, InterruptedException {
    for (int attempt = 0; ; attempt++) {
      try {
        return cri.version();
      } catch (CriFailure failure) {
        if (failure.isUnimplemented()) {
          throw new IOException("the container runtime at " + socket + " does not serve CRI v1 (" + failure.text()
              + "): " + remedy(own), failure);
        }
        if (attempt % 100 == 50) {
          LOG.warn("still waiting for the container runtime: {}", failure.text());
        }
        Thread.sleep(PAUSE);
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
