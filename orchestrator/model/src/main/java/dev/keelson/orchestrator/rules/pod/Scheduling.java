package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.AffinityField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSelectorField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSelectorRequirementField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeSelectorTermField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodAffinityField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodAffinityTermField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSchedulingGateField;
import dev.keelson.orchestrator.rules.fields.core.v1.TolerationField;
import dev.keelson.orchestrator.rules.fields.core.v1.TopologySpreadConstraintField;
import dev.keelson.orchestrator.rules.fields.meta.v1.LabelSelectorRequirementField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Names;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates affinity, tolerations and topology spread. */
public final class Scheduling {
  private static final int WEIGHT_MAX = 100;
  static final List<String> EFFECTS = List.of("NoSchedule", "PreferNoSchedule", "NoExecute");

  private Scheduling() {}

  static void affinity(AffinityField affinity) {
    var nodes = affinity.nodeAffinity();
    if (nodes.requiredDuringSchedulingIgnoredDuringExecution().present()) {
      nodeSelector(nodes.requiredDuringSchedulingIgnoredDuringExecution());
    }
    for (var preferred : nodes.preferredDuringSchedulingIgnoredDuringExecution()) {
      weight(preferred.weight());
      nodeTerm(preferred.preference(), false);
    }
    pods(affinity.podAffinity());
    pods(PodAffinityField.of(affinity.podAntiAffinity()));
  }

  public static void nodeSelector(NodeSelectorField selector) {
    var terms = selector.nodeSelectorTerms();
    if (terms.blank()) {
      terms.required("must have at least one node selector term");
    }
    terms.forEach(term -> nodeTerm(term, true));
  }

  private static void nodeTerm(NodeSelectorTermField term, boolean strict) {
    term.matchExpressions().forEach(requirement -> nodeRequirement(requirement, strict));
    term.matchFields().forEach(Scheduling::nodeField);
  }

  private static void nodeRequirement(NodeSelectorRequirementField requirement, boolean strict) {
    var values = requirement.values();
    switch (requirement.operator().text()) {
      case "In", "NotIn", "Exists", "DoesNotExist" ->
          LabelSelectors.valueCount(LabelSelectorRequirementField.of(requirement));
      case "Gt", "Lt" -> {
        if (values.size() != 1) {
          values.required("must be specified single value when `operator` is 'Lt' or 'Gt'");
        }
      }
      default -> requirement.operator().invalid("not a valid selector operator");
    }
    Values.qualifiedName(requirement.key());
    if (strict) {
      values.forEach(value -> value.invalid(Labels.valueErrors(value.text())));
    }
  }

  private static void nodeField(NodeSelectorRequirementField requirement) {
    var values = requirement.values();
    if (!Set.of("In", "NotIn").contains(requirement.operator().text())) {
      requirement.operator().invalid("not a valid selector operator");
    } else if (values.size() != 1) {
      values.required("must be only one value when `operator` is 'In' or 'NotIn' for node field selector");
    }
    if (requirement.key().is("metadata.name")) {
      values.forEach(value -> value.invalid(Names.subdomainErrors(value.text())));
    } else {
      requirement.key().invalid("not a valid field selector key");
    }
  }

  private static void pods(PodAffinityField affinity) {
    affinity.requiredDuringSchedulingIgnoredDuringExecution().forEach(Scheduling::podTerm);
    for (var preferred : affinity.preferredDuringSchedulingIgnoredDuringExecution()) {
      weight(preferred.weight());
      podTerm(preferred.podAffinityTerm());
    }
  }

  private static void podTerm(PodAffinityTermField term) {
    LabelSelectors.check(term.labelSelector());
    LabelSelectors.check(term.namespaceSelector());
    for (var namespace : term.namespaces()) {
      Names.labelErrors(namespace.text())
          .forEach(problem -> term.pseudoField("namespace").invalid(namespace.text(), problem));
    }
    if (term.topologyKey().blank()) {
      term.topologyKey().required("can not be empty");
    }
    Values.qualifiedName(term.topologyKey());
  }

  private static void weight(FieldValue weight) {
    if (weight.number() <= 0 || weight.number() > WEIGHT_MAX) {
      weight.orZero().invalid("must be in the range 1-100");
    }
  }

  public static void tolerations(ListField<TolerationField> tolerations) {
    for (var toleration : tolerations) {
      var key = toleration.key();
      var operator = toleration.operator();
      if (!key.blank()) {
        Values.qualifiedName(key);
      } else if (!operator.is("Exists")) {
        operator.invalid("operator must be Exists when `key` is empty, which means"
            + " \"match all values and all keys\"");
      }
      if (toleration.tolerationSeconds().present() && !toleration.effect().is("NoExecute")) {
        toleration.effect().invalid("effect must be 'NoExecute' when `tolerationSeconds` is set");
      }
      operator(operator, toleration.value().text());
      Values.supportedIfPresent(toleration.effect(), EFFECTS);
    }
  }

  private static void operator(FieldValue operator, String value) {
    switch (operator.text()) {
      case "", "Equal" -> {
        var problems = Labels.valueErrors(value);
        if (!problems.isEmpty()) {
          operator.invalid(value, String.join(";", problems));
        }
      }
      case "Exists" -> {
        if (!value.isEmpty()) {
          operator.invalid(value, "value must be empty when `operator` is 'Exists'");
        }
      }
      default -> operator.unsupported(Set.of("Equal", "Exists"));
    }
  }

  static void spread(ListField<TopologySpreadConstraintField> constraints) {
    var latest = new HashMap<String, FieldValue>();
    for (var constraint : constraints) {
      Values.positive(constraint.maxSkew());
      var key = constraint.topologyKey();
      if (key.blank()) {
        key.required("can not be empty");
      } else if (key.legacyRules()) {
        Values.qualifiedName(key);
      }
      var action = constraint.whenUnsatisfiable();
      Values.supported(action, Set.of("DoNotSchedule", "ScheduleAnyway"));
      var earlier = latest.put(key.text() + ", " + action.text(), constraint);
      if (earlier != null) {
        constraint.shownAs(earlier).pseudoField("{topologyKey, whenUnsatisfiable}").duplicate(
            JsonNodeFactory.instance.textNode("{" + key.text() + ", " + action.text() + "}"));
      }
      minDomains(constraint, action);
      Values.supportedIfPresent(constraint.nodeAffinityPolicy(), Set.of("Honor", "Ignore"));
      Values.supportedIfPresent(constraint.nodeTaintsPolicy(), Set.of("Honor", "Ignore"));
      LabelSelectors.check(constraint.labelSelector());
    }
  }

  private static void minDomains(TopologySpreadConstraintField constraint, FieldValue action) {
    var domains = constraint.minDomains();
    if (domains.present()) {
      Values.positive(domains);
      if (!action.is("DoNotSchedule")) {
        domains.invalid("can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + action.text());
      }
    }
  }

  static void gates(ListField<PodSchedulingGateField> gates) {
    var names = new HashSet<String>();
    for (var gate : gates) {
      var name = gate.name().text();
      Labels.keyErrors(name).forEach(problem -> gate.invalid(name, problem));
      if (!names.add(name)) {
        gate.with(gate.name().node()).duplicate();
      }
    }
  }
}
