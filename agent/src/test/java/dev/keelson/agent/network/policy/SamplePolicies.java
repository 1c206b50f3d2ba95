package dev.keelson.agent.network.policy;

import static dev.keelson.orchestrator.client.ResourceTypes.NAMESPACES;
import static dev.keelson.orchestrator.client.ResourceTypes.NETWORK_POLICIES;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Pods, namespaces and policies as lines of text. */
final class SamplePolicies {
  private static final ProtectedNode HOME =
      new ProtectedNode("m1", List.of("10.244.1.0/24", "fd00:0:1::/48"), false);

  private final List<ObjectNode> pods = new ArrayList<>();
  private final List<ObjectNode> policies = new ArrayList<>();
  private final List<ObjectNode> namespaces = new ArrayList<>();

  /**
   * From lines such as these, of which the node has the number that is in the pod's address:
   *
   * <pre>
   * namespace shop {team: 'blue'}
   * pod shop/web 10.244.1.2 {app: 'web'} {containers: [...]}
   * policy shop/deny {podSelector: {}}
   * </pre>
   */
  static SamplePolicies parse(List<String> lines) {
    var sample = new SamplePolicies();
    for (var line : lines) {
      var words = line.split(" ", 3);
      switch (words[0]) {
        case "namespace" -> sample.namespaces.add(
            SampleCluster.read("{metadata: {name: '" + words[1] + "', labels: " + words[2] + "}}"));
        case "pod" -> sample.pod(words[1], words[2].split(" (?=[\\[{])", 3));
        case "policy" -> sample.policies.add(object(words[1], "spec: " + words[2]));
        default -> throw new IllegalArgumentException(line);
      }
    }
    return sample;
  }

  private static ObjectNode object(String name, String rest) {
    var names = name.split("/", 2);
    return SampleCluster.read(
        "{metadata: {namespace: '" + names[0] + "', name: '" + names[1] + "'}, " + rest + "}");
  }

  private void pod(String name, String... rest) {
    var pod = object(name, "spec: " + (rest.length > 2 ? rest[2] : "{}"));
    ((ObjectNode) pod.get("metadata")).set("labels", SampleCluster.read(rest[1]));
    ((ObjectNode) pod.get("spec")).put("nodeName", "m" + rest[0].split("[.:]", -1)[2]);
    var addresses = pod.putObject("status").put("phase", "Running").putArray("podIPs");
    for (var address : rest[0].split(",", -1)) {
      addresses.addObject().put("ip", address);
    }
    pods.add(pod);
  }

  RuleSet rules(Family family) {
    Map<String, Map<String, String>> labels = namespaces.stream().map(Namespace::of)
        .collect(Collectors.toMap(Namespace::name, each -> each.metadata().labels()));
    return PolicyRules.of(NetworkPolicy.TYPE.views(policies),
        new PodsByNamespace(labels, pods.stream().map(Pod::of).map(PolicyPod::of).flatMap(Optional::stream).toList()),
        HOME, family);
  }

  /** Makes them objects of an API. */
  void put(MemoryApi api) {
    namespaces.forEach(each -> api.put(NAMESPACES, each));
    pods.forEach(each -> api.put(PODS, each));
    policies.forEach(each -> api.put(NETWORK_POLICIES, each));
  }
}
