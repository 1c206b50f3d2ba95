package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members that run everything, with one set of keys. */
final class ThreeServers implements AutoCloseable {
  private static final int SIZE = 3;
  private static final Duration LEADER_LIMIT = Duration.ofMinutes(3);

  private final Path keys = TokenKeyFiles.in(Files.createTempDirectory("keelson-keys-"));
  private final List<Integer> clients = IntStream.range(0, SIZE).mapToObj(_ -> Ports.free()).toList();
  private final List<ApiProcess> members;

  /** Returns when all three serve. */
  ThreeServers() throws Exception {
    this(_ -> new String[0]);
  }

  /** @param flags further ones for the server with that index */
  ThreeServers(IntFunction<String[]> flags) throws Exception {
    var peers = clients.stream().map(_ -> Ports.free()).toList();
    var cluster = IntStream.range(0, SIZE).mapToObj(i -> name(i) + "=http://127.0.0.1:" + peers.get(i))
        .collect(Collectors.joining(","));
    // None of them is ready before another one runs.
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var starts = new ArrayList<Callable<ApiProcess>>();
      for (int i = 0; i < SIZE; i++) {
        int me = i;
        starts.add(() -> ApiProcess.start(name(me), clients.get(me), peers.get(me), cluster, keys, flags.apply(me)));
      }
      var started = new ArrayList<ApiProcess>();
      for (var start : threads.invokeAll(starts)) {
        started.add(start.get());
      }
      members = List.copyOf(started);
    }
  }

  private static String name(int index) {
    return "m" + (index + 1);
  }

  List<ApiProcess> members() {
    return members;
  }

  List<Path> kubeconfigs() {
    return members.stream().map(ApiProcess::kubeconfig).toList();
  }

  /** Who holds a lease of kube-system, as somebody sees who asks this member. */
  ApiProcess holder(String lease, ApiProcess asked) {
    var path = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + lease;
    return first("the holder of " + lease, i -> new Curl(asked).master("GET", path, "")
        .contains("_" + name(i) + "_"));
  }

  /** Who leads the store. */
  ApiProcess storeLeader() {
    return first("the store's leader", i -> Command.run(
        List.of("curl", "-sS", "http://127.0.0.1:" + clients.get(i) + "/metrics"), Map.of(), Path.of("."), "")
        .output().contains("\netcd_server_is_leader 1"));
  }

  private interface Question {
    boolean isTrue(int index);
  }

  private ApiProcess first(String what, Question question) {
    var found = new ArrayList<ApiProcess>();
    Await.until(what, LEADER_LIMIT, this::logs, () -> {
      IntStream.range(0, SIZE).filter(question::isTrue).mapToObj(members::get).forEach(found::add);
      return !found.isEmpty();
    });
    return found.getFirst();
  }

  String logs() {
    return members.stream().map(ApiProcess::log).collect(Collectors.joining("\n---- the next member\n"));
  }

  @Override
  public void close() throws IOException {
    members.forEach(ApiProcess::kill);
    members.forEach(ApiProcess::close);
    try (var files = Files.walk(keys)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    }
  }
}
