package dev.keelson.orchestrator.rules.config;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.BindingField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeField;
import dev.keelson.orchestrator.rules.fields.core.v1.TaintField;
import dev.keelson.orchestrator.value.Labels;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** Validates nodes. */
final class Nodes {
  private static final List<String> EFFECTS = List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  private Nodes() {}

  /** Also checks the swap capacity, which Kubernetes does only on creation. */
  static void validateCreate(NodeField node) {
    check(node);
    var swap = node.status().nodeInfo().swap().capacity();
    if (!node.legacyRules() && swap.present()) {
      Values.positive(swap.shownAs(node.metadata().pseudoField("nodeSwapStatus").pseudoField("capacity")));
    }
  }

  static void check(NodeField node) {
    // Kubernetes reports errors of taints under metadata.
    taints(node.spec().taints().shownAs(node.metadata().pseudoField("taints")));
    for (var amounts : List.of(node.status().capacity(), node.status().allocatable())) {
      amounts.keys().forEach(name -> Amounts.amount(name, amounts.dottedKey(name)));
    }
    var networks = node.spec().podCIDRs();
    networks.forEach(Addresses::network);
    if (node.legacyRules()) {
      Values.unique(networks);
    } else if (networks.size() > 2 || (networks.size() == 2 && !isDualStack(networks))) {
      networks.invalid("may specify no more than one CIDR for each IP family");
      IntStream.range(0, networks.size()).filter(i -> !networks.at(i).passes(Addresses::network)).findFirst()
          .ifPresent(i -> networks.internalError("invalid PodCIDRs. failed to check with dual stack with error:"
              + "invalid CIDR[%d]: <nil> (invalid CIDR address: %s)".formatted(i, networks.at(i).text())));
    }
  }

  private static boolean isDualStack(ListField<FieldValue> networks) {
    return networks.stream().allMatch(network -> network.passes(Addresses::network))
        && networks.at(0).text().contains(":") != networks.at(1).text().contains(":");
  }

  private static void taints(ListField<TaintField> taints) {
    var seen = new HashSet<String>();
    for (var taint : taints) {
      Values.qualifiedName(taint.key());
      var problems = Labels.valueErrors(taint.value().text());
      if (!problems.isEmpty()) {
        taint.value().invalid(String.join(";", problems));
      }
      Values.oneOf(taint.effect(), EFFECTS);
      if (!seen.add(taint.key().text() + " " + taint.effect().text())) {
        taint.duplicate("taints must be unique by key and effect pair");
      }
    }
  }

  static void validateUpdate(NodeField node, NodeField old) {
    check(node);
    var spec = node.spec();
    var before = old.spec();
    if (!before.podCIDRs().blank() && !spec.podCIDRs().sameAs(before.podCIDRs())) {
      spec.podCIDRs().forbidden("node updates may not change podCIDR except from \"\" to valid");
    }
    if (!before.providerID().blank() && !spec.providerID().is(before.providerID().text())) {
      spec.providerID().forbidden("node updates may not change providerID except from \"\" to valid");
    }
    if (!node.legacyRules() && !spec.externalID().is(before.externalID().text())) {
      spec.externalID().forbidden("may not be updated");
    }
    var addresses = new HashSet<String>();
    for (var address : node.status().addresses()) {
      if (!addresses.add(address.type().text() + " " + address.address().text())) {
        address.duplicate();
      }
    }
  }

  static void binding(BindingField binding) {
    var kind = binding.target().kind();
    if (!kind.blank() && !kind.is("Node")) {
      kind.with(TextNode.valueOf(kind.text())).unsupported(List.of("Node", "<empty>"));
    }
    Values.requiredText(binding.target().name());
  }
}
