package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.mount.VolumeHost;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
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
  public JsonNode token(ObjectNode pod, JsonNode request) {
    return tokens.status(pod, request);
  }

  @Override
  public void finished(String operation, String driver, boolean succeeded, Duration took) {
    operations.finished(operation, StorageOperations.ofDriver(driver), succeeded, took);
  }

  @Override
  public void released(String podUid) {
    Thread.ofVirtual().name("volume removal").start(() -> cleanUp.accept(podUid));
  }

  @Override
  public void record(ObjectNode about, EventType type, String reason, String message) {
    events.record(about, type, reason, message);
  }
}
