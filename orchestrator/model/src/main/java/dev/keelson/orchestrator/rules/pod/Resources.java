package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerResizePolicyField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodResourceClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceRequirementsField;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;
import dev.keelson.orchestrator.view.ValueType;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Validates the requests and limits of containers and pods. */
final class Resources {
  private static final Set<String> CPU_AND_MEMORY = Set.of("cpu", "memory");

  private Resources() {}

  static void container(ResourceRequirementsField resources, ListField<PodResourceClaimField> podClaims) {
    requirements(resources, Amounts::containerResource);
    ResourceClaims.checkContainer(resources.claims(), podClaims);
  }

  private static void requirements(ResourceRequirementsField resources, BiConsumer<String, FieldValue> names) {
    for (var name : resources.limits().keys()) {
      names.accept(name, resources.limits().key(name));
      amount(name, resources.limits().key(name));
    }
    for (var name : resources.requests().keys()) {
      names.accept(name, resources.requests().key(name));
      amount(name, resources.requests().key(name));
      withinLimit(name, resources);
    }
    hugePages(resources);
  }

  private static void amount(String name, FieldValue amount) {
    Amounts.amount(name, amount);
    if (Amounts.isHugePages(name) && !isMultiple(amount, name)) {
      amount.invalid(amount.text(), amount.text() + " is not positive integer multiple of " + name);
    }
  }

  private static boolean isMultiple(FieldValue amount, String hugePages) {
    var size = Amounts.of(amount.with(TextNode.valueOf(hugePages.substring("hugepages-".length()))));
    var quantity = Amounts.of(amount);
    return size.isEmpty() || quantity.isEmpty() || size.get().amount().signum() <= 0
        || (quantity.get().amount().remainder(size.get().amount()).compareTo(BigDecimal.ZERO) == 0);
  }

  private static void withinLimit(String name, ResourceRequirementsField resources) {
    var requests = resources.requests();
    var limit = resources.limits().key(name);
    var overcommit = Amounts.mayBeOvercommitted(name);
    if (!limit.present()) {
      if (!overcommit) {
        resources.limits().required("Limit must be set for non overcommitable resources");
      }
      return;
    }
    var order = Amounts.compare(requests.key(name), limit);
    if (order != 0 && !overcommit) {
      requests.invalid(requests.key(name).text(), "must be equal to " + name + " limit of " + limit.text());
    } else if (order > 0) {
      requests.invalid(requests.key(name).text(),
          "must be less than or equal to " + name + " limit of " + limit.text());
    }
  }

  private static void hugePages(ResourceRequirementsField resources) {
    var names = Stream.of(resources.limits(), resources.requests()).flatMap(list -> list.keys().stream()).toList();
    if (names.stream().anyMatch(Amounts::isHugePages) && names.stream().noneMatch(CPU_AND_MEMORY::contains)) {
      resources.forbidden("HugePages require cpu or memory");
    }
  }

  /** Checks the pod-level resources and the overhead. */
  static void pod(PodSpecField spec) {
    var resources = spec.resources();
    if (resources.present() && spec.os().name().is("windows")) {
      resources.forbidden("may not be set for a windows pod");
    } else if (resources.present()) {
      if (resources.claims().present()) {
        resources.claims().forbidden("claims may not be set for Resources at pod-level");
      }
      requirements(resources, Resources::podResource);
      ResourceClaims.checkContainer(resources.claims(), spec.resourceClaims());
      try {
        coverContainers(spec);
      } catch (InvalidValue _) {
        resources.invalidWithoutValue(
            "cannot be compared with the containers' resources, which are not all quantities");
      }
    }
    var overhead = spec.overhead();
    if (overhead.present() && !spec.legacyRules()) {
      overhead(overhead);
    } else {
      overhead.keys().forEach(name -> Amounts.amount(name, overhead.key(name)));
    }
  }

  static void overhead(FieldValue amounts) {
    var resources = ResourceRequirements.empty().setLimits(new MapView<>(amounts.node(), ValueType.QUANTITY));
    requirements(ResourceRequirementsField.of(amounts.with(resources.json())), Amounts::containerResource);
  }

  private static void podResource(String name, FieldValue field) {
    int errors = field.errorCount();
    Amounts.resource(name, field);
    if (field.errorCount() == errors && !CPU_AND_MEMORY.contains(name) && !Amounts.isHugePages(name)) {
      field.with(TextNode.valueOf(name)).unsupported(Set.of("cpu", "hugepages-", "memory"));
    }
  }

  private static void coverContainers(PodSpecField spec) {
    var resources = spec.resources();
    PodAmounts.containerRequests(spec.view()).byName()
        .forEach((name, sum) -> atLeast(resources.requests().key(name), sum, "requests"));
    // Unlike CPU and memory, huge pages cannot be overcommitted.
    PodAmounts.containerLimits(spec.view()).filter(entry -> Amounts.isHugePages(entry.getKey())).byName()
        .forEach((name, sum) -> atLeast(resources.limits().key(name), sum, "limits"));
    var containers = spec.containers();
    for (int i = 0; i < containers.size(); i++) {
      var limits = containers.at(i).resources().limits();
      for (var name : limits.keys()) {
        var podLimit = resources.limits().key(name);
        if (podLimit.present() && Amounts.compare(limits.key(name), podLimit) > 0) {
          resources.pseudoField("containers").at(i).key(name).pseudoField("limits")
              .invalid(limits.key(name).text(), "must be less than or equal to pod limits of " + podLimit.text());
        }
      }
    }
  }

  private static void atLeast(FieldValue amount, Quantity sum, String list) {
    if (amount.present() && Amounts.of(amount).filter(given -> given.compareTo(sum) < 0).isPresent()) {
      amount.invalid("must be greater than or equal to aggregate container " + list + " of " + sum.text());
    }
  }

  static void resizePolicies(ListField<ContainerResizePolicyField> policies, FieldValue podRestartPolicy) {
    var names = new HashSet<String>();
    for (var policy : policies) {
      var resource = policy.resourceName();
      if (!names.add(resource.text())) {
        policy.with(resource.node()).duplicate();
      }
      Values.oneOf(policies.with(resource.node()), CPU_AND_MEMORY);
      var restart = policies.with(policy.restartPolicy().node());
      Values.oneOf(restart, Set.of("NotRequired", "RestartContainer"));
      if (podRestartPolicy.is("Never") && !restart.is("NotRequired")) {
        restart.invalid("must be 'NotRequired' when `restartPolicy` is 'Never'");
      }
    }
  }
}
