package dev.keelson.agent.device.plugin;

import dev.keelson.agent.device.plugin.proto.Empty;
import dev.keelson.agent.device.plugin.proto.RegisterRequest;
import dev.keelson.agent.device.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.grpc.UnixServer;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.plugin.Plugin;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code kubelet.sock}, at which device plugins register. Runs on the threads of a {@link UnixServer}. */
public final class RegistrationService implements UnixServer.Services {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrationService.class);

  private final Path directory;
  private final DevicePlugins plugins;
  /** Limits concurrent registrations, because each has a connection with its own thread. */
  private final Semaphore permits = new Semaphore(64);

  private RegistrationService(Path directory, DevicePlugins plugins) {
    this.directory = directory;
    this.plugins = plugins;
  }

  /** Listens in the directory that also has the sockets of the plugins. */
  public static UnixServer start(Path directory, DevicePlugins plugins) {
    return UnixServer.start(directory.resolve("kubelet.sock"), new RegistrationService(directory, plugins));
  }

  /** Deletes all sockets: some plugins register again only when their own socket is removed. */
  @Override
  public void beforeListening() throws IOException {
    for (var file : OwnedFiles.entries(directory)) {
      try {
        if (Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS).isOther()) {
          Files.delete(file);
        }
      } catch (NoSuchFileException removed) {
        // Its plugin has just exited.
      }
    }
  }

  @Override
  public List<ServerServiceDefinition> definitions() {
    return List.of(RegistrationGrpc.bindService(new RegistrationGrpc.AsyncService() {
      @Override
      public void register(RegisterRequest request, StreamObserver<Empty> response) {
        tryRegister(request).ifPresentOrElse(reason -> {
          LOG.warn("Refused the device plugin of {}: {}", request.getResourceName(), reason);
          response.onError(Status.UNKNOWN.withDescription(reason).asException());
        }, () -> {
          LOG.info("Registered the device plugin of {} at {}", request.getResourceName(), request.getEndpoint());
          response.onNext(Empty.getDefaultInstance());
          response.onCompleted();
        });
      }
    }));
  }

  private Optional<String> tryRegister(RegisterRequest request) {
    var endpoint = endpoint(request.getEndpoint()).orElse(null);
    if (endpoint == null) {
      return Optional.of("the endpoint \"" + request.getEndpoint() + "\" is not the name of a socket in " + directory);
    }
    if (!permits.tryAcquire()) {
      return Optional.of("too many plugins are registering at the same time; try again");
    }
    try {
      return plugins.register(new Plugin(endpoint, request.getResourceName(), endpoint, List.of(request.getVersion())));
    } finally {
      permits.release();
    }
  }

  private Optional<Path> endpoint(String name) {
    try {
      return Optional.of(Path.of(directory.toString(), name).normalize())
          .filter(path -> path.startsWith(directory) && !path.equals(directory));
    } catch (InvalidPathException invalid) {
      return Optional.empty();
    }
  }
}
