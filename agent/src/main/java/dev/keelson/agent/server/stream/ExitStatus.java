package dev.keelson.agent.server.stream;

import dev.keelson.orchestrator.types.meta.v1.Status;
import java.nio.charset.StandardCharsets;

/** The metav1.Status with which a stream reports how its process ended. */
final class ExitStatus {
  private ExitStatus() {}

  /** Returns the status for a stream that the runtime ended without a status. */
  static byte[] lost() {
    return Status.empty().setStatus("Failure").setReason("InternalError")
        .setMessage("the connection to the container runtime was lost before the process exited;"
            + " its output may be incomplete")
        .toString().getBytes(StandardCharsets.UTF_8);
  }
}
