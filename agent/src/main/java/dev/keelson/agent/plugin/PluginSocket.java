package dev.keelson.agent.plugin;

import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.plugin.proto.InfoRequest;
import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.agent.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.plugin.proto.RegistrationStatus;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import io.grpc.StatusRuntimeException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the plugin behind one socket registered while it is connected. Its worker "plugin" owns all fields. */
final class PluginSocket implements Task {
  private static final Logger LOG = LoggerFactory.getLogger(PluginSocket.class);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
  private static final int RESPONSE_BYTES_MAX = 64 << 10;
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofMinutes(2));
  /** The first attempts may come before the plugin listens, or just before it removes its socket. */
  private static final int FAILURES_BEFORE_WARNING = 5;

  private final Path socket;
  private final Map<String, PluginHandler> handlers;
  private int failures;

  PluginSocket(Path socket, Map<String, PluginHandler> handlers) {
    this.socket = socket;
    this.handlers = handlers;
  }

  @Override
  public Next run() throws InterruptedException {
    try (var channel = new UnixChannel(socket, RESPONSE_BYTES_MAX)) {
      registerUntilClosed(channel);
      failures = 0;
    } catch (StatusRuntimeException | InvalidPathException failed) {
      failures++;
      if (failures == FAILURES_BEFORE_WARNING) {
        LOG.warn("Failed to register the plugin at {}; will retry: {}", socket, failed.getMessage());
      }
    }
    return Next.after(RETRY.after(failures));
  }

  /** Registers the plugin until its connection closes. The socket file is no sign of life: it outlasts a kill. */
  private void registerUntilClosed(UnixChannel channel) throws InterruptedException {
    var info = channel.call(RegistrationGrpc.getGetInfoMethod(), InfoRequest.getDefaultInstance(), CALL_TIMEOUT);
    var plugin = new Plugin(socket, info.getName(), endpoint(info), info.getSupportedVersionsList());
    var handler = handlers.get(info.getType());
    var refusal = handler == null
        ? Optional.of("plugins of type \"" + info.getType() + "\" are not supported; supported types: "
            + String.join(", ", new TreeSet<>(handlers.keySet())))
        : handler.register(plugin);
    try {
      refusal.ifPresentOrElse(reason -> LOG.warn("Refused the plugin {} at {}: {}", plugin.name(), socket, reason),
          () -> LOG.info("Registered the plugin {} at {}", plugin.name(), socket));
      var _ = channel.call(RegistrationGrpc.getNotifyRegistrationStatusMethod(),
          RegistrationStatus.newBuilder().setPluginRegistered(refusal.isEmpty()).setError(refusal.orElse("")).build(),
          CALL_TIMEOUT);
      channel.awaitDisconnect();
    } finally {
      if (handler != null && refusal.isEmpty()) {
        handler.deregister(plugin);
      }
    }
  }

  private Path endpoint(PluginInfo info) {
    return info.getEndpoint().isEmpty() ? socket : Path.of(info.getEndpoint());
  }
}
