package dev.keelson.agent.csi.mount;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.TokenRequest;
import java.time.Duration;

/** What CSI volumes need from the rest of the agent. Called by many threads. */
public interface VolumeHost extends EventRecorder {
  /** Requests a token for the pod; {@code request} is an item of a CSIDriver's {@code tokenRequests}. */
  TokenRequestStatus token(Pod pod, TokenRequest request);

  /** Records a metric; {@code operation} is kubelet's name, such as {@code volume_mount}. */
  void recordOperation(String operation, String driver, boolean succeeded, Duration took);

  /** Called when the last volume of a released pod is unpublished. Must not block. */
  void released(String podUid);
}
