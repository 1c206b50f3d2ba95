package dev.keelson.agent.network.podnetwork;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Two dual-stack nodes with two pods each, and a third machine that is no node. Pods answer at 8080, machines at 9090.
 * The clock stands still, so nothing is repaired by a periodic rewrite.
 */
final class SampleNodes implements AutoCloseable {
  final TestNetwork network = new TestNetwork();
  final SampleReporter reports = new SampleReporter();
  private final MemoryApi api = new MemoryApi();
  private final TypedInformer<Node> informer = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
  private final Map<String, ObjectNode> nodes = new TreeMap<>();
  private final List<Answerer> answerers = new ArrayList<>();
  private final List<PodNetwork> agents = new ArrayList<>();
  private final Path directory;
  private OptionalInt mtuMax = OptionalInt.empty();

  SampleNodes(Path directory) {
    this.directory = directory;
  }

  SampleNodes build() throws Exception {
    network.build(3, 2).addSix();
    for (int i = 1; i <= 2; i++) {
      nodes.put("m" + i, (ObjectNode) new ObjectMapper().readTree("""
          {"metadata": {"name": "m%1$d", "annotations": {"keelson.dev/cluster-cidr": "10.244.0.0/16,fd00::/32"}},
           "spec": {"podCIDRs": ["10.244.%1$d.0/24", "fd00:0:%1$d::/64"]},
           "status": {"addresses": [{"type": "InternalIP", "address": "10.99.0.%1$d"},
             {"type": "InternalIP", "address": "fd99::%1$d"}]}}""".formatted(i)));
      answerers.add(Answerer.start(network.pod(i, 2), "pod", 8080));
    }
    for (int i = 1; i <= 3; i++) {
      answerers.add(Answerer.start(network.machine(i), "machine", 9090));
    }
    setMode("auto");
    return this;
  }

  synchronized void setMode(String mode) {
    for (var node : nodes.values()) {
      node.withObject("/metadata/annotations").put("keelson.dev/pod-network", mode);
      put(node);
    }
  }

  synchronized ObjectNode annotate(String name, ObjectNode annotations) {
    var node = Objects.requireNonNull(nodes.get(name));
    node.withObject("/metadata/annotations").setAll(annotations);
    put(node);
    return node.deepCopy();
  }

  /** Returns when the informer has it, so that an agent which starts next does not see the former state. */
  private void put(ObjectNode node) {
    var annotations = node.at("/metadata/annotations").deepCopy();
    var seen = new CompletableFuture<Void>();
    var silence = informer.listen((_, after) -> after.filter(each -> ObjectKey.of(each).equals(ObjectKey.of(node))
        && each.json().at("/metadata/annotations").equals(annotations)).ifPresent(_ -> seen.complete(null)));
    api.put(NODES, node);
    seen.join();
    silence.run();
  }

  synchronized String objects() {
    return nodes.toString();
  }

  Tools tools(int number) {
    return network.machine(number).toolsWithOwnWireGuard(directory.resolve("wg" + number));
  }

  NetworkSettings settings(int number, Tools tools) {
    return new NetworkSettings("m" + number, directory.resolve("m" + number), directory.resolve("state" + number),
        directory.resolve("addresses" + number), tools, new UnsupportedApi() {
          @Override
          public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
            return annotate(key.name(), (ObjectNode) patch.body().at("/metadata/annotations"));
          }
        }, mtuMax);
  }

  /** For the agents that start later. */
  void limitMtu(int bytes) {
    mtuMax = OptionalInt.of(bytes);
  }

  PodNetwork start(int number) {
    return start(number, network.machine(number).tools());
  }

  PodNetwork start(int number, Tools tools) {
    agents.add(PodNetwork.start(settings(number, tools), informer, CompletableFuture.completedFuture(null),
        () -> Instant.EPOCH, reports.reporter()));
    return agents.getLast();
  }

  String configuration(int number) throws IOException {
    return Files.readString(directory.resolve("m" + number).resolve(CniConfiguration.FILE));
  }

  void stopAgents() {
    agents.forEach(PodNetwork::close);
    agents.clear();
  }

  @Override
  public void close() throws IOException {
    stopAgents();
    informer.close();
    for (var answerer : answerers) {
      answerer.close();
    }
    network.close();
  }
}
