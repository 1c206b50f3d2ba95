package dev.keelson.agent.server.stream;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.charset.StandardCharsets;

/** The metav1.Status with which a stream reports how its process ended. */
final class ExitStatus {
  private ExitStatus() {}

  /** For a stream that the runtime ended without a status. */
  static byte[] lost() {
    return JsonNodeFactory.instance.objectNode().put("status", "Failure").put("reason", "InternalError")
        .put("message", "the connection to the container runtime was lost before the process exited;"
            + " its output may be incomplete")
        .toString().getBytes(StandardCharsets.UTF_8);
  }
}
