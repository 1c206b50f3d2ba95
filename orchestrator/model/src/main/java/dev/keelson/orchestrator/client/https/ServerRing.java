package dev.keelson.orchestrator.client.https;

import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Sends requests to one of several servers of a cluster. When it does not respond, later requests go to the next one. A
 * failed request is not repeated here, because it may have been executed; the caller decides.
 */
public final class ServerRing implements Transport, AutoCloseable {
  private final List<HttpsTransport> servers;

  /** Only increases; the index of the server is the remainder. */
  private final AtomicInteger current = new AtomicInteger();

  private ServerRing(List<HttpsTransport> servers) {
    this.servers = List.copyOf(servers);
  }

  /**
   * Reads the current contexts of these files, the preferred server first.
   *
   * @param program the manager of the fields that it writes: {@code kubelet}
   * @throws IOException that names the file and the problem
   */
  public static ServerRing read(List<Path> kubeconfigs, String program) throws IOException {
    var configs = new ArrayList<Kubeconfig>();
    for (var file : kubeconfigs) {
      configs.add(Kubeconfig.read(file));
    }
    return of(configs, program);
  }

  /** The same servers, with the user of the token. */
  public static ServerRing read(List<Path> kubeconfigs, String program, String token) throws IOException {
    var configs = new ArrayList<Kubeconfig>();
    for (var file : kubeconfigs) {
      configs.add(Kubeconfig.read(file, token));
    }
    return of(configs, program);
  }

  private static ServerRing of(List<Kubeconfig> configs, String program) {
    return new ServerRing(configs.stream().map(config -> new HttpsTransport(config, program)).toList());
  }

  @Override
  public Answer send(Request request) {
    return ask(server -> server.send(request));
  }

  @Override
  public Flow open(Request request) {
    return ask(server -> server.open(request));
  }

  private <T> T ask(Function<HttpsTransport, T> question) {
    int asked = current.get();
    try {
      return question.apply(servers.get(Math.floorMod(asked, servers.size())));
    } catch (Unreachable silent) {
      // Other requests that failed on the same server must not skip the next one.
      current.compareAndSet(asked, asked + 1);
      throw silent;
    }
  }

  @Override
  public void close() {
    servers.forEach(HttpsTransport::close);
  }
}
