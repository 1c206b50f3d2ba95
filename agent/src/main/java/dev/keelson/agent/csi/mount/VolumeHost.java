package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.event.EventRecorder;
import java.time.Duration;

/** What the volumes of drivers need from the rest of the agent. Called by many threads. */
public interface VolumeHost extends EventRecorder {
  /** The status of a TokenRequest for the pod; {@code request} is an item of a CSIDriver's {@code tokenRequests}. */
  JsonNode token(ObjectNode pod, JsonNode request);

  /** For the metrics; {@code operation} is kubelet's name, such as {@code volume_mount}. */
  void finished(String operation, String driver, boolean succeeded, Duration took);

  /** The last volume of a released pod is unpublished. Must not block. */
  void released(String podUid);
}
