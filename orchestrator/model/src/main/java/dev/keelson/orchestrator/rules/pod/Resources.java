package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Validates the requests and limits of containers and pods. */
final class Resources {
  private static final Set<String> OF_PODS = Set.of("cpu", "memory");

  private Resources() {}

  static void container(FieldValue resources, FieldValue podClaims) {
    requirements(resources, podClaims, Amounts::containerResource);
  }

  private static void requirements(FieldValue resources, FieldValue podClaims, BiConsumer<String, FieldValue> names) {
    for (var name : resources.at("limits").keys()) {
      names.accept(name, resources.at("limits").key(name));
      amount(name, resources.at("limits").key(name));
    }
    for (var name : resources.at("requests").keys()) {
      names.accept(name, resources.at("requests").key(name));
      amount(name, resources.at("requests").key(name));
      withinLimit(name, resources);
    }
    hugePages(resources);
    ResourceClaims.ofContainer(resources.at("claims"), podClaims);
  }

  private static void amount(String name, FieldValue amount) {
    Amounts.amount(name, amount);
    if (Amounts.isHugePages(name) && !isMultiple(amount, name)) {
      amount.invalid(amount.text(), amount.text() + " is not positive integer multiple of " + name);
    }
  }

  private static boolean isMultiple(FieldValue amount, String hugePages) {
    var size = Amounts.of(amount.with(TextNode.valueOf(hugePages.substring("hugepages-".length()))));
    var asked = Amounts.of(amount);
    return size.isEmpty() || asked.isEmpty() || size.get().amount().signum() <= 0
        || (asked.get().amount().remainder(size.get().amount()).compareTo(BigDecimal.ZERO) == 0);
  }

  private static void withinLimit(String name, FieldValue resources) {
    var requests = resources.at("requests");
    var limit = resources.at("limits").key(name);
    var shared = Amounts.mayBeOvercommitted(name);
    if (!limit.present()) {
      if (!shared) {
        resources.at("limits").required("Limit must be set for non overcommitable resources");
      }
      return;
    }
    var order = Amounts.compare(requests.key(name), limit);
    if (order != 0 && !shared) {
      requests.invalid(requests.key(name).text(), "must be equal to " + name + " limit of " + limit.text());
    } else if (order > 0) {
      requests.invalid(requests.key(name).text(),
          "must be less than or equal to " + name + " limit of " + limit.text());
    }
  }

  private static void hugePages(FieldValue resources) {
    var names = Stream.of("limits", "requests").flatMap(list -> resources.at(list).keys().stream()).toList();
    if (names.stream().anyMatch(Amounts::isHugePages) && names.stream().noneMatch(OF_PODS::contains)) {
      resources.forbidden("HugePages require cpu or memory");
    }
  }

  /** Of the pod as a whole. */
  static void pod(FieldValue spec) {
    var resources = spec.at("resources");
    if (resources.present() && spec.at("os", "name").is("windows")) {
      resources.forbidden("may not be set for a windows pod");
    } else if (resources.present()) {
      if (resources.at("claims").present()) {
        resources.at("claims").forbidden("claims may not be set for Resources at pod-level");
      }
      requirements(resources, spec.at("resourceClaims"), Resources::podResource);
      try {
        coverContainers(spec);
      } catch (InvalidValue _) {
        resources.invalidWhole("cannot be compared with the containers' resources, which are not all quantities");
      }
    }
    var overhead = spec.at("overhead");
    if (overhead.present() && spec.exact()) {
      overhead(overhead);
    } else {
      overhead.keys().forEach(name -> Amounts.amount(name, overhead.key(name)));
    }
  }

  static void overhead(FieldValue amounts) {
    container(amounts.with(JsonNodeFactory.instance.objectNode().set("limits", amounts.node())),
        amounts.with(MissingNode.getInstance()));
  }

  private static void podResource(String name, FieldValue place) {
    int errors = place.errorCount();
    Amounts.resource(name, place);
    if (place.errorCount() == errors && !OF_PODS.contains(name) && !Amounts.isHugePages(name)) {
      place.with(TextNode.valueOf(name)).unsupported(Set.of("cpu", "hugepages-", "memory"));
    }
  }

  private static void coverContainers(FieldValue spec) {
    var resources = spec.at("resources");
    PodAmounts.containerRequests(spec.node()).byName()
        .forEach((name, sum) -> atLeast(resources.at("requests").key(name), sum, "requests"));
    // Unlike CPU and memory, huge pages cannot be overcommitted.
    PodAmounts.containerLimits(spec.node()).filter(entry -> Amounts.isHugePages(entry.getKey())).byName()
        .forEach((name, sum) -> atLeast(resources.at("limits").key(name), sum, "limits"));
    var containers = spec.at("containers").items();
    for (int i = 0; i < containers.size(); i++) {
      var limits = containers.get(i).at("resources", "limits");
      for (var name : limits.keys()) {
        var ofPod = resources.at("limits").key(name);
        if (ofPod.present() && Amounts.compare(limits.key(name), ofPod) > 0) {
          resources.at("containers").at(i).key(name).at("limits") // Kubernetes' path, which no object has
              .invalid(limits.key(name).text(), "must be less than or equal to pod limits of " + ofPod.text());
        }
      }
    }
  }

  private static void atLeast(FieldValue amount, Quantity sum, String list) {
    if (amount.present() && Amounts.of(amount).filter(given -> given.compareTo(sum) < 0).isPresent()) {
      amount.invalid("must be greater than or equal to aggregate container " + list + " of " + sum.text());
    }
  }

  static void resizing(FieldValue policies, FieldValue podRestartPolicy) {
    var names = new HashSet<String>();
    for (var policy : policies.items()) {
      var resource = policy.at("resourceName");
      if (!names.add(resource.text())) {
        policy.with(resource.node()).duplicate();
      }
      Values.oneOf(policies.with(resource.node()), OF_PODS);
      var restart = policies.with(policy.at("restartPolicy").node());
      Values.oneOf(restart, Set.of("NotRequired", "RestartContainer"));
      if (podRestartPolicy.is("Never") && !restart.is("NotRequired")) {
        restart.invalid("must be 'NotRequired' when `restartPolicy` is 'Never'");
      }
    }
  }
}
