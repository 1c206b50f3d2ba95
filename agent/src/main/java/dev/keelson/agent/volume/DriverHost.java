package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.mount.VolumeHost;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.TokenRequest;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Gives the volumes of drivers the tokens, events and metrics that all volumes share.
 *
 * @param cleanUp deletes the directory of a pod, if that was waiting for a driver; may block
 */
record DriverHost(Tokens tokens, EventRecorder events, StorageOperations operations, Consumer<String> cleanUp)
    implements VolumeHost {
  @Override
  public TokenRequestStatus token(Pod pod, TokenRequest request) {
    return tokens.status(pod, request.audience(), request.expirationSeconds());
  }

  @Override
  public void recordOperation(String operation, String driver, boolean succeeded, Duration took) {
    operations.recordOperation(operation, StorageOperations.csiPlugin(driver), succeeded, took);
  }

  @Override
  public void released(String podUid) {
    Threads.start("volume removal", () -> cleanUp.accept(podUid));
  }

  @Override
  public void record(ObjectNode about, EventType type, String reason, String message) {
    events.record(about, type, reason, message);
  }
}
