package dev.keelson.localcluster.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.localcluster.machine.Executor;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.join.JoinTokens;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.serving.http.client.UrlClient;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Waits on the command's thread for members and nodes. Fails early if a process has exited, or keeps exiting. */
final class Readiness implements AutoCloseable {
  /** Enough for an emulated machine. */
  private static final Duration READY_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(150);
  private static final UrlClient HTTP = new UrlClient(Duration.ofSeconds(1), Duration.ofSeconds(5));
  private static final int RESTARTS_MAX = 10;
  private static final int TAIL_BYTES = 8 << 10;

  /** The cluster was started but did not become ready. */
  static final class NotReadyException extends RuntimeException {
    NotReadyException(String message) {
      super(message);
    }
  }

  private final Layout layout;
  private final Executor executor;
  private final Instant start = SystemTime.CLOCK.instant();
  private final Map<Path, Long> earlierLogs = new HashMap<>();
  private final Map<Integer, HttpsTransport> servers = new HashMap<>();

  /** Must be called before any process starts, because it records the time and the sizes of the logs. */
  Readiness(Layout layout, Executor executor) {
    this.layout = layout;
    this.executor = executor;
    layout.indexes().stream().map(i -> layout.log(Layout.node(i)))
        .forEach(log -> earlierLogs.put(log, log.toFile().length()));
  }

  void awaitMembers() {
    for (int i : layout.indexes()) {
      var member = Layout.member(i);
      await(member, layout.hasContainers() ? serviceLog(i, "member") : layout.log(member), () -> isServing(i));
      executor.print("  " + member + " serves the etcd API on 127.0.0.1:" + layout.clientPort(i)
          + " and the Kubernetes API on 127.0.0.1:" + layout.apiPort(i));
    }
  }

  /** Waits until the join token is registered. An agent that starts earlier finds no signature for it, and restarts. */
  void awaitToken(String id) {
    await("the token for the nodes", serviceLog(0, "member"), () -> {
      try {
        return JoinTokens.isRegistered(new RestClient(server(0)), id);
      } catch (Refusal | Unreachable _) {
        return false;
      }
    });
  }

  /** Waits for the nodes, and returns the pod CIDRs of each. */
  Map<Integer, List<String>> awaitNodes() {
    var ranges = new HashMap<Integer, List<String>>();
    for (int i : layout.indexes()) {
      var name = Layout.node(i);
      await(name, serviceLog(i, "agent"), () -> {
        var node = hasReported(name) ? find(Node.TYPE, "", name) : Optional.<Node>empty();
        ranges.put(i, node.filter(each -> each.status().isTrue("Ready") || ClusterNetwork.awaitsPlugin(each)).stream()
            .flatMap(ready -> ready.spec().podCIDRs().stream()).toList());
        return !ranges.getOrDefault(i, List.of()).isEmpty();
      });
      executor.print("  " + name + (layout.settings().get(Setting.POD_NETWORK).equals("none")
          ? " is registered, and becomes Ready when a pod network runs on it" : " is ready to run pods"));
    }
    return ranges;
  }

  /** Waits for a log line, because the API does not distinguish these nodes from those of an earlier start. */
  void awaitHollowNodes(int count) {
    var log = layout.log(Layout.HOLLOW);
    await("the hollow nodes", log, () -> {
      check(Layout.HOLLOW);
      try (var lines = Files.lines(log)) {
        return lines.anyMatch(line -> line.contains("all nodes are registered"));
      } catch (IOException | UncheckedIOException _) {
        return false; // a line is incomplete
      }
    });
    executor.print("  " + count + " nodes are registered");
  }

  private void await(String what, Path log, BooleanSupplier isReady) {
    try {
      boolean ready = Wait.atMost(READY_TIMEOUT).every(POLL).until(() -> {
        checkProcesses();
        return isReady.getAsBoolean();
      });
      if (ready) {
        return;
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    throw failure("gave up waiting for " + what + " after " + READY_TIMEOUT.toMinutes() + " minutes", log);
  }

  private void checkProcesses() {
    layout.indexes().forEach(this::checkMember);
    if (layout.hasContainers()) {
      check(Layout.FORWARDER);
    }
    if (layout.hasContainers() && layout.hasDockerRegistry()) {
      check(Layout.REGISTRY);
    }
  }

  private void check(String process) {
    if (!executor.isRunning(process)) {
      throw failure(process + " has exited", layout.log(process));
    }
  }

  private void checkMember(int index) {
    check(layout.processName(index));
    var log = layout.log(Layout.node(index));
    var newLines = tail(log, earlierLogs.getOrDefault(log, 0L));
    for (var service : List.of("member", "agent")) {
      if (newLines.stream().filter(line -> line.contains(" " + service + " has ended")).count() >= RESTARTS_MAX) {
        throw failure("the " + service + " of " + Layout.node(index) + " keeps exiting", serviceLog(index, service));
      }
    }
  }

  private Path serviceLog(int index, String service) {
    return layout.file(Layout.node(index) + "/log/" + service + ".log");
  }

  private static NotReadyException failure(String what, Path log) {
    var last = tail(log, 0).reversed().stream().filter(line -> !line.isBlank()).findFirst();
    return new NotReadyException(what + last.map(line -> " (" + line.strip() + ")").orElse("") + ": see " + log);
  }

  /** Returns the last lines of a log, but none before the offset. */
  private static List<String> tail(Path log, long offset) {
    try (var file = new RandomAccessFile(log.toFile(), "r")) {
      file.seek(Math.max(offset, file.length() - TAIL_BYTES));
      var bytes = new byte[TAIL_BYTES];
      return new String(bytes, 0, Math.max(0, file.read(bytes)), UTF_8).lines().toList();
    } catch (IOException _) {
      return List.of(); // nothing was logged yet
    }
  }

  /** Connects over TLS only once the store is healthy, because handshakes would take time from the starting servers. */
  private boolean isServing(int index) {
    try {
      if (!servers.containsKey(index)) {
        if (!isStoreHealthy(index)) {
          return false;
        }
        var file = Kubeconfig.read(layout.kubeconfig(index));
        servers.put(index,
            new HttpsTransport(new Kubeconfig(layout.apiUrl(index), file.tls(), file.token()), "keelson"));
      }
      return server(index).send(new Transport.Request("GET", "/readyz", "", new byte[0])).status() == 200;
    } catch (IOException | Unreachable _) {
      Optional.ofNullable(servers.remove(index)).ifPresent(HttpsTransport::close); // the file may be an older one
      return false;
    }
  }

  private boolean isStoreHealthy(int index) throws IOException {
    try (var body = HTTP.get(URI.create("http://127.0.0.1:" + layout.clientPort(index) + "/health"))) {
      return new String(body.readNBytes(TAIL_BYTES), UTF_8).contains("\"health\":\"true\"");
    }
  }

  /** Whether the agent has renewed its Lease. After a restart, a Node is still Ready before its agent runs. */
  private boolean hasReported(String node) {
    return !executor.hasStarted(node) || find(Lease.TYPE, "kube-node-lease", node)
        .flatMap(lease -> lease.spec().renewTime()).filter(start::isBefore).isPresent();
  }

  private <T extends ApiObject> Optional<T> find(ObjectType<T> type, String namespace, String name) {
    try {
      return Optional.of(new RestClient(server(0)).get(type, new ObjectKey(namespace, name)));
    } catch (Refusal | Unreachable _) {
      return Optional.empty();
    }
  }

  private HttpsTransport server(int index) {
    return requireNonNull(servers.get(index), "members() must be called first");
  }

  @Override
  public void close() {
    servers.values().forEach(HttpsTransport::close);
  }
}
