package dev.keelson.orchestrator.client.tunnel;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.tunnel.TunnelConnection.Rejected;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a control connection to each server, and opens the streams that they request. The worker "tunnel servers" owns
 * {@code controls}, and starts a worker "tunnel control" for each server. Each stream has a thread.
 */
public final class TunnelClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TunnelClient.class);
  private static final Duration IDLE_TIMEOUT = TunnelProtocol.PING_INTERVAL.plusSeconds(15);
  private static final Duration PAUSE_MIN = Duration.ofMillis(500);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(4);

  /** Each rejection costs a TLS handshake, and may be audited. */
  private static final Duration REJECTED_PAUSE_MAX = Duration.ofMinutes(2);

  private static final int STREAMS_MAX = 512;

  private final String query;
  private final InetSocketAddress agent;
  private final SequencedMap<String, Path> configured = new LinkedHashMap<>();
  private final LearnedServers learned;
  private final Duration idleTimeout;
  private final Map<String, Worker> controls = new HashMap<>();
  private final Semaphore streams = new Semaphore(STREAMS_MAX);
  private final ExecutorService threads = Threads.executor("tunnel stream");
  private final Worker follower;

  private TunnelClient(String node, InetSocketAddress agent, LearnedServers learned, Duration idleTimeout) {
    this.query = "?node=" + node;
    this.agent = agent;
    this.learned = learned;
    this.idleTimeout = idleTimeout;
    this.follower = Workers.SYSTEM.named("tunnel servers").cleanUp(() -> controls.values().forEach(Worker::cancel))
        .build(this::followServers);
  }

  /**
   * Connects in the background, to the servers of the kubeconfigs and to the learned ones.
   *
   * @param agent the only address that streams lead to
   */
  public static TunnelClient start(String node, InetSocketAddress agent, List<Path> kubeconfigs, LearnedServers learned)
      throws IOException {
    return start(node, agent, kubeconfigs, learned, IDLE_TIMEOUT);
  }

  static TunnelClient start(String node, InetSocketAddress agent, List<Path> kubeconfigs, LearnedServers learned,
      Duration idleTimeout) throws IOException {
    var client = new TunnelClient(node, agent, learned, idleTimeout);
    for (var file : kubeconfigs) {
      client.configured.putIfAbsent(Kubeconfig.read(file).server(), file);
    }
    client.follower.start();
    return client;
  }

  /** The kubeconfig for each URL. */
  private Map<String, Path> servers() {
    var servers = new LinkedHashMap<>(configured);
    learned.urls().forEach(url -> servers.putIfAbsent(url, configured.firstEntry().getValue()));
    return servers;
  }

  private Next followServers() {
    controls.values().removeIf(Worker::hasEnded);
    servers().forEach((url, kubeconfig) -> {
      if (!controls.containsKey(url)) {
        controls.put(url,
            Workers.SYSTEM.named("tunnel control").retryAfter(PAUSE_MAX).start(new Control(url, kubeconfig)));
      }
    });
    return Next.after(PAUSE_MAX);
  }

  /** Maintains one control connection. It stays open when its server leaves the list, which may still serve. */
  private final class Control implements Task {
    private final String url;
    private final Path kubeconfig;
    private Duration pause = PAUSE_MIN;
    private boolean reported;

    Control(String url, Path kubeconfig) {
      this.url = url;
      this.kubeconfig = kubeconfig;
    }

    @Override
    public Next run() {
      if (!servers().containsKey(url)) {
        return Next.done();
      }
      try (var connection = TunnelConnection.open(url, kubeconfig, TunnelProtocol.CONTROL_PATH + query)) {
        LOG.info("Opened the fallback tunnel to {}", url);
        pause = PAUSE_MIN;
        reported = false;
        connection.serveControl(idleTimeout, () -> spawn(() -> openStream(url, kubeconfig)));
      } catch (IOException failed) {
        if (!reported && !threads.isShutdown()) {
          LOG.info("The fallback tunnel to {} is down; will retry: {}", url, Causes.describeConnectionError(failed));
        }
        reported = true;
        pause = nextPause(pause, failed);
      }
      return Next.after(pause);
    }
  }

  static Duration nextPause(Duration last, IOException failure) {
    boolean permanent = failure instanceof SSLException
        || (failure instanceof Rejected rejected && rejected.status() < 500);
    return Collections.min(List.of(last.multipliedBy(2), permanent ? REJECTED_PAUSE_MAX : PAUSE_MAX));
  }

  private void openStream(String url, Path kubeconfig) {
    if (!streams.tryAcquire()) {
      LOG.warn("Refused a tunnel stream for {}: {} streams are already open", url, STREAMS_MAX);
      return;
    }
    try (var connection = TunnelConnection.open(url, kubeconfig, TunnelProtocol.STREAM_PATH + query)) {
      connection.forward(agent);
    } catch (IOException failed) {
      boolean unneeded = failed instanceof Rejected rejected && rejected.status() == 410;
      if (!unneeded && !threads.isShutdown()) {
        LOG.warn("Failed to open a tunnel stream for {}: {}", url, Causes.describeConnectionError(failed));
      }
    } finally {
      streams.release();
    }
  }

  private void spawn(Runnable task) {
    try {
      threads.execute(task);
    } catch (RejectedExecutionException _) {
      // The client is closed.
    }
  }

  /** Interrupting a virtual thread closes the socket on which it waits. */
  @Override
  public void close() {
    threads.shutdownNow();
    follower.close();
  }
}
