package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import dev.keelson.orchestrator.types.autoscaling.v1.ScaleSpec;
import dev.keelson.orchestrator.types.autoscaling.v1.ScaleStatus;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.core.v1.ComponentCondition;
import dev.keelson.orchestrator.types.core.v1.ComponentStatus;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.value.IntOrString;
import dev.keelson.orchestrator.view.AnyCondition;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The columns of nodes, namespaces, configuration, events and quotas. */
public final class CoreColumns {
  private static final String ROLE = "node-role.kubernetes.io/";

  public static final TableConverter NODE = Columns.named(Node::of)
      .text("Status", CoreColumns::nodeStatus)
      .text("Roles", CoreColumns::roles)
      .age()
      .text("Version", node -> node.status().nodeInfo().kubeletVersion())
      .text("Internal-IP", node -> nodeAddress(node, "InternalIP")).wide()
      .text("External-IP", node -> nodeAddress(node, "ExternalIP")).wide()
      .text("OS-Image", Cells.UNKNOWN, node -> node.status().nodeInfo().osImage()).wide()
      .text("Kernel-Version", Cells.UNKNOWN, node -> node.status().nodeInfo().kernelVersion()).wide()
      .text("Container-Runtime", Cells.UNKNOWN,
          node -> node.status().nodeInfo().containerRuntimeVersion()).wide().table();
  public static final TableConverter NAMESPACE = Columns.named(Namespace::of)
      .text("Status", namespace -> namespace.status().phaseText())
      .age().table();
  public static final TableConverter SECRET = Columns.named(Secret::of)
      .text("Type", Secret::type)
      .number("Data", secret -> secret.data().size())
      .age().table();
  public static final TableConverter CONFIG_MAP = Columns.named(ConfigMap::of)
      .number("Data", map -> map.data().size() + (long) map.binaryData().size())
      .age().table();
  public static final TableConverter SERVICE_ACCOUNT = Columns.named(ServiceAccount::of)
      .number("Secrets", account -> account.secrets().size())
      .age().table();
  public static final TableConverter RESOURCE_QUOTA = Columns.named(ResourceQuota::of)
      .text("Request", quota -> quota(quota, false))
      .text("Limit", quota -> quota(quota, true))
      .age().table();
  public static final TableConverter COMPONENT_STATUS = Columns.named(ComponentStatus::of)
      .text("Status", component -> healthy(component) ? "Healthy" : "Unhealthy")
      .text("Message", component -> firstCondition(component).message())
      .text("Error", component -> firstCondition(component).error()).table();
  public static final TableConverter POD_DISRUPTION_BUDGET = Columns.named(PodDisruptionBudget::of)
      .text("Min Available", budget -> budget.spec().minAvailable().map(IntOrString::toString).orElse("N/A"))
      .text("Max Unavailable", budget -> budget.spec().maxUnavailable().map(IntOrString::toString).orElse("N/A"))
      .number("Allowed Disruptions", budget -> budget.status().disruptionsAllowed())
      .age().table();
  public static final TableConverter HORIZONTAL_POD_AUTOSCALER = Columns.named(HorizontalPodAutoscaler::of)
      .text("Reference", scaler -> scaler.spec().scaleTargetRef().kind() + "/"
          + scaler.spec().scaleTargetRef().name())
      .text("Targets", AutoscalerTargets::of)
      .text("MinPods", scaler -> Cells.or(scaler.spec().minReplicas(), Cells.UNSET))
      .number("MaxPods", scaler -> scaler.spec().maxReplicas())
      .number("Replicas", scaler -> scaler.status().currentReplicas())
      .age().table();
  /** The numbers of a custom resource may exceed the view's int32. */
  public static final TableConverter SCALE = Columns.named(Scale::of)
      .number("Desired", scale -> scale.spec().json().path(ScaleSpec.REPLICAS_FIELD).asLong())
      .number("Available", scale -> scale.status().json().path(ScaleStatus.REPLICAS_FIELD).asLong())
      .age().table();

  private CoreColumns() {}

  private static String nodeStatus(Node node) {
    var ready = node.status().condition("Ready").map(AnyCondition::status).orElse("");
    var status = switch (ready) {
      case "" -> "Unknown";
      case "True" -> "Ready";
      default -> "NotReady";
    };
    return node.spec().unschedulable() ? status + ",SchedulingDisabled" : status;
  }

  private static String roles(Node node) {
    var roles = new TreeSet<String>();
    for (var label : node.metadata().labels().entrySet()) {
      if (label.getKey().startsWith(ROLE) && label.getKey().length() > ROLE.length()) {
        roles.add(label.getKey().substring(ROLE.length()));
      } else if (label.getKey().equals("kubernetes.io/role") && !label.getValue().isEmpty()) {
        roles.add(label.getValue());
      }
    }
    return Cells.orNone(String.join(",", roles));
  }

  private static String nodeAddress(Node node, String type) {
    return node.status().addresses().stream().filter(address -> address.type().equals(type))
        .map(NodeAddress::address).findFirst().orElse(Cells.NONE);
  }

  private static boolean healthy(ComponentStatus component) {
    return component.conditions().stream()
        .anyMatch(condition -> condition.type().equals("Healthy") && condition.status().equals("True"));
  }

  private static String quota(ResourceQuota quota, boolean limits) {
    var hard = quota.status().hard().texts();
    var used = quota.status().used().texts();
    return hard.keySet().stream().sorted()
        .filter(name -> name.toLowerCase(Locale.ROOT).startsWith("limits") == limits)
        .map(name -> name + ": " + used.getOrDefault(name, "0") + "/" + hard.get(name))
        .collect(Collectors.joining(", "));
  }

  private static ComponentCondition firstCondition(ComponentStatus component) {
    return component.conditions().isEmpty() ? ComponentCondition.ABSENT : component.conditions().getFirst();
  }
}
