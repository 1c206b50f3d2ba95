package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.user.User;
import java.time.InstantSource;

/** Records events about servers in kube-system. Their kind is not a resource of the API. Thread-safe; never blocks. */
public final class ServerEvents implements AutoCloseable {
  private final EventWriter writer;
  private final EventRecorder recorder;

  private ServerEvents(EventWriter writer, String ownName) {
    this.writer = writer;
    this.recorder = writer.recorder(new EventSource("keelson-server", ownName));
  }

  public static ServerEvents start(ApiServer server, String ownName, InstantSource clock) {
    return new ServerEvents(EventWriter.start(server.client(User.SERVER), clock), ownName);
  }

  /** The event is dropped if the store refuses it. */
  public void record(String serverName, EventType type, String reason, String message) {
    var about = ApiObject.of(
        JsonNodeFactory.instance.objectNode().put("apiVersion", "keelson.dev/v1").put("kind", "Server"));
    about.editMetadata().setNamespace("kube-system").setName(serverName);
    recorder.record(about, type, reason, message);
  }

  @Override
  public void close() {
    writer.close();
  }
}
