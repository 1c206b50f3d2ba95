package dev.keelson.agent.network.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.Container;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.orchestrator.client.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rules of one policy for one direction, as a chain for all of its pods on this node. Selected pods are elements of
 * sets, so a started or deleted pod only changes an element.
 */
final class PolicyChain {
  private static final Container PODS = Container.set("ADDRESS");
  private static final Container PODS_WITH_PORTS = Container.set("ADDRESS . inet_proto . inet_service");
  /** Each rule may have a set of all pods of the cluster, so one policy could use up the memory of every agent. */
  private static final int RULES_MAX = 1_000;

  private final RuleSetBuilder ruleSetBuilder;
  private final Direction direction;
  private final ObjectNode policy;
  private final PodsByNamespace podsByNamespace;
  private final String namespace;
  private final String name;
  private final String ip;

  PolicyChain(RuleSetBuilder ruleSetBuilder, Direction direction, ObjectNode policy, PodsByNamespace podsByNamespace) {
    this.ruleSetBuilder = ruleSetBuilder;
    this.direction = direction;
    this.policy = policy;
    this.podsByNamespace = podsByNamespace;
    this.namespace = ObjectKey.of(policy).namespace();
    this.name = ChainName.of(direction, ObjectKey.of(policy));
    this.ip = ruleSetBuilder.family().ip();
  }

  /** The way there. */
  String write() {
    if (direction.rules(policy).size() > RULES_MAX) {
      throw new IllegalArgumentException(
          "it has more than " + RULES_MAX + " " + direction.word() + " rules; combine their peers or ports");
    }
    ruleSetBuilder.chain(name, () -> {
      var rules = new ArrayList<String>();
      int number = 0;
      for (var rule : direction.rules(policy)) {
        rules.addAll(rules(rule, name + "/" + number++));
      }
      return rules;
    });
    return "jump " + name;
  }

  private List<String> rules(JsonNode rule, String part) {
    var rules = new ArrayList<String>();
    for (var peers : peers(direction.peers(rule), part)) {
      ports(rule, part).forEach(ports -> rules.add(peers + ports + "accept"));
    }
    return rules;
  }

  /** One condition for each kind of peer; without any, everything matches. */
  private List<String> peers(JsonNode peers, String part) {
    if (peers.isEmpty()) {
      return List.of("");
    }
    var conditions = new ArrayList<String>();
    if (peers.valueStream().anyMatch(peer -> !peer.has("ipBlock"))) {
      ruleSetBuilder.container(part, PODS);
      named(peers).flatMap(member -> member.addresses(ruleSetBuilder.family()).stream())
          .forEach(address -> ruleSetBuilder.put(part, address));
      conditions.add(ip + " " + direction.other() + " @" + part + " ");
    }
    peers.valueStream().map(peer -> peer.path("ipBlock"))
        .filter(block -> !block.isMissingNode() && network(block.path("cidr")).family() == ruleSetBuilder.family())
        .forEach(block -> conditions.add(block(block)));
    return conditions;
  }

  private Stream<PolicyPod> named(JsonNode peers) {
    return peers.valueStream().filter(peer -> !peer.has("ipBlock")).flatMap(peer ->
        podsByNamespace.selected(namespace, peer.path("podSelector"), peer.path("namespaceSelector")));
  }

  private String block(JsonNode block) {
    var side = ip + " " + direction.other() + " ";
    var exceptions = Network.withoutOverlaps(block.path("except").valueStream().map(PolicyChain::network).toList())
        .stream().filter(network -> network.family() == ruleSetBuilder.family()).map(Network::toString).toList();
    // One set for all exceptions, because the kernel takes at most 128 expressions in a rule.
    return side + network(block.path("cidr")) + " "
        + (exceptions.isEmpty() ? "" : side + "!= { " + String.join(", ", exceptions) + " } ");
  }

  /** Throws for invalid text, because skipping an exception would allow more than the policy does. */
  private static Network network(JsonNode text) {
    return Network.parse(text.asText()).orElseThrow(() -> new IllegalArgumentException(text + " is not a valid CIDR"));
  }

  /** A condition for each protocol, and one for ports that have names; without any, every packet is meant. */
  private List<String> ports(JsonNode rule, String part) {
    if (rule.path("ports").isEmpty()) {
      return List.of("");
    }
    var whole = new ArrayList<String>();
    var ranges = new TreeMap<String, PortRanges>();
    boolean names = false;
    for (var port : rule.path("ports")) {
      var protocol = protocol(port);
      var number = port.path("port");
      if (number.isMissingNode() || number.isNull()) {
        whole.add(protocol);
      } else if (number.isTextual()) {
        names = true;
        put(rule, part + "/ports", number.asText(), protocol);
      } else {
        ranges.computeIfAbsent(protocol, _ -> new PortRanges())
            .add(number.asInt(), port.path("endPort").asInt(number.asInt()));
      }
    }
    var conditions = new ArrayList<String>();
    whole.stream().distinct().sorted().forEach(protocol -> conditions.add("meta l4proto " + protocol + " "));
    ranges.forEach((protocol, ports) -> conditions.add(protocol + " dport " + ports + " "));
    if (names) {
      conditions.add(ip + " daddr . meta l4proto . th dport @" + part + "/ports ");
    }
    return conditions;
  }

  private static String protocol(JsonNode port) {
    return port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT);
  }

  /** A name means what the pod calls so that is asked: the policy's own, or the one that they ask. */
  private void put(JsonNode rule, String set, String port, String protocol) {
    Supplier<Stream<PolicyPod>> asked = () -> direction == Direction.INGRESS
        ? podsByNamespace.selected(namespace, policy.path("spec").path("podSelector"))
        : direction.peers(rule).isEmpty() ? podsByNamespace.all() : named(direction.peers(rule));
    ruleSetBuilder.container(set, PODS_WITH_PORTS);
    asked.get().forEach(member -> member.ports().stream()
        .filter(each -> each.name().equals(port) && each.protocol().equals(protocol))
        .forEach(each -> member.addresses(ruleSetBuilder.family()).forEach(address ->
            ruleSetBuilder.put(set, address + " . " + protocol + " . " + each.number()))));
  }
}
