package dev.keelson.orchestrator.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;

/** The defaults of kinds for network, storage, access, scheduling, flow control, and API extensions. */
public final class ClusterDefaults {
  private static final String RBAC = "rbac.authorization.k8s.io";

  private ClusterDefaults() {}

  public static void endpointSlice(ObjectNode slice) {
    Fill.each(slice, "ports", port -> {
      Fill.textIfAbsent(port, "name", "");
      Fill.textIfAbsent(port, "protocol", "TCP");
    });
  }

  public static void networkPolicy(ObjectNode policy) {
    var spec = Fill.struct(policy, "spec");
    Fill.struct(spec, "podSelector");
    for (var direction : new String[] {"ingress", "egress"}) {
      Fill.each(spec, direction, rule ->
          Fill.each(rule, "ports", port -> Fill.textIfAbsent(port, "protocol", "TCP")));
    }
    if (spec.path("policyTypes").isEmpty()) {
      var types = spec.putArray("policyTypes").add("Ingress");
      if (!spec.path("egress").isEmpty()) {
        types.add("Egress");
      }
    }
  }

  public static void ingressClass(ObjectNode ingressClass) {
    Fill.in(ingressClass, "spec", spec ->
        Fill.in(spec, "parameters", parameters -> Fill.textIfAbsent(parameters, "scope", "Cluster")));
  }

  public static void ingress(ObjectNode ingress) {
    Fill.struct(Fill.struct(ingress, "status"), "loadBalancer");
  }

  public static void storageClass(ObjectNode storageClass) {
    Fill.text(storageClass, "reclaimPolicy", "Delete");
    Fill.text(storageClass, "volumeBindingMode", "Immediate");
  }

  public static void csiDriver(ObjectNode driver) {
    var spec = Fill.struct(driver, "spec");
    Fill.flag(spec, "attachRequired", true);
    Fill.flag(spec, "podInfoOnMount", false);
    Fill.flag(spec, "storageCapacity", false);
    Fill.text(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
    if (spec.path("volumeLifecycleModes").isEmpty()) {
      spec.putArray("volumeLifecycleModes").add("Persistent");
    }
    Fill.flag(spec, "requiresRepublish", false);
    Fill.flag(spec, "seLinuxMount", false);
  }

  public static void binding(ObjectNode binding) {
    Fill.in(binding, "roleRef", role -> Fill.text(role, "apiGroup", RBAC));
    Fill.each(binding, "subjects", subject -> {
      if (!subject.path("kind").asText().equals("ServiceAccount")) {
        Fill.text(subject, "apiGroup", RBAC);
      }
    });
  }

  public static void priorityClass(ObjectNode priority) {
    Fill.text(priority, "preemptionPolicy", "PreemptLowerPriority");
  }

  public static void runtimeClass(ObjectNode runtime) {
    Fill.in(runtime, "overhead", overhead -> Fill.in(overhead, "podFixed", ResourceDefaults::amounts));
  }

  public static void flowSchema(ObjectNode schema) {
    Fill.numberOverZero(Fill.struct(schema, "spec"), "matchingPrecedence", 1000);
  }

  public static void priorityLevel(ObjectNode level) {
    var spec = Fill.struct(level, "spec");
    Fill.in(spec, "limited", limited -> {
      Fill.number(limited, "nominalConcurrencyShares", 30);
      Fill.number(limited, "lendablePercent", 0);
      Fill.in(limited, "limitResponse", response -> Fill.in(response, "queuing", queuing -> {
        Fill.numberOverZero(queuing, "queues", 64);
        Fill.numberOverZero(queuing, "handSize", 8);
        Fill.numberOverZero(queuing, "queueLengthLimit", 50);
      }));
    });
    if (spec.path("type").asText().equals("Exempt")) {
      var exempt = Fill.struct(spec, "exempt");
      Fill.number(exempt, "nominalConcurrencyShares", 0);
      Fill.number(exempt, "lendablePercent", 0);
    }
  }

  public static void apiService(ObjectNode service) {
    Fill.in(service, "spec", spec -> Fill.in(spec, "service", reference -> Fill.number(reference, "port", 443)));
  }

  public static void definition(ObjectNode definition) {
    var spec = Fill.struct(definition, "spec");
    Fill.in(spec, "names", names -> {
      var kind = names.path("kind").asText();
      Fill.text(names, "singular", kind.toLowerCase(Locale.ROOT));
      if (!kind.isEmpty()) {
        Fill.text(names, "listKind", kind + "List");
      }
    });
    if (!spec.hasNonNull("conversion")) {
      spec.putObject("conversion").put("strategy", "None");
    }
    var conversion = Fill.struct(spec, "conversion");
    Fill.in(conversion, "webhook", webhook -> Fill.in(webhook, "clientConfig", client ->
        Fill.in(client, "service", service -> Fill.number(service, "port", 443))));
  }
}
