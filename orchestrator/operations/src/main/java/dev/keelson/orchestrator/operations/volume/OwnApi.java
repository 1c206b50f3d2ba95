package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.jspecify.annotations.Nullable;

/**
 * A server's access to its own API, including the node proxy. Only the proxy needs a network connection, which is
 * opened on first use with the administrator's kubeconfig, and again when that file has been renewed. Thread-safe.
 */
public final class OwnApi implements Transport, AutoCloseable {
  private final Transport local;
  private final Path kubeconfig;
  private @Nullable HttpsTransport https;
  private @Nullable FileTime loaded;

  public OwnApi(Transport local, Path kubeconfig) {
    this.local = local;
    this.kubeconfig = kubeconfig;
  }

  @Override
  public Response send(Request request) {
    boolean proxied = request.target().startsWith("/api/v1/nodes/") && request.target().contains("/proxy/");
    return (proxied ? https() : local).send(request);
  }

  @Override
  public StreamingResponse open(Request request) {
    return local.open(request);
  }

  private synchronized Transport https() {
    try {
      var modified = Files.getLastModifiedTime(kubeconfig);
      if (https == null || !modified.equals(loaded)) {
        var config = Kubeconfig.read(kubeconfig);
        close();
        https = new HttpsTransport(config, "keelson");
        loaded = modified;
      }
      return https;
    } catch (IOException unreadable) {
      throw new Unreachable("failed to read the administrator's kubeconfig: " + Causes.of(unreadable), unreadable);
    }
  }

  @Override
  public synchronized void close() {
    if (https != null) {
      https.close();
    }
  }
}
