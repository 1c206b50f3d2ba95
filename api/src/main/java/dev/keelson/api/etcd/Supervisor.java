package dev.keelson.api.etcd;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.lifecycle.NotifySocket;
import dev.keelson.serving.lifecycle.StopSignal;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the state of the process to its parent, as systemd and shells expect. */
public record Supervisor(Map<String, String> environment) {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  /** Notifies systemd of readiness, which units of {@code Type=notify} wait for. */
  public void notifyReady() {
    String socket = environment.getOrDefault("NOTIFY_SOCKET", "");
    if (!socket.isEmpty()) {
      Threads.startPlatform("notify", () -> {
        if (!NotifySocket.send(socket, "READY=1")) {
          LOG.warn("failed to notify systemd of readiness through {}", socket);
        }
      });
    }
  }

  /**
   * Ends the process with the signal that stopped it. Otherwise its parent would see an exit code, which systemd takes
   * for a failure, and a shell would continue its loop. Returns if there was no signal.
   */
  void exitWithStopSignal() {
    if (!environment.containsKey("KEELSON_AOT_TRAINING")) { // Java writes its AOT training data only on a normal exit
      StopSignal.received().ifPresent(signal -> Libc.exitWithSignal(signal.number()));
    }
  }
}
