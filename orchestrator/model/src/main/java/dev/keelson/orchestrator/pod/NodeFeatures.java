package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The features of a node's agent that a pod depends on, by the names of their gates. An agent without one would run
 * the pod and ignore the field. It has the newest features if it lists them in {@code status.declaredFeatures}, and
 * the others if its version is recent enough.
 */
public final class NodeFeatures {
  private static final String RESIZE = "InPlacePodVerticalScaling";
  private static final String RESIZE_POD = "InPlacePodLevelResourcesVerticalScaling";
  private static final String RESIZE_INIT = "InPlacePodVerticalScalingInitContainers";
  private static final String RESTART_ALL = "RestartAllContainersOnContainerExits";
  private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,4})\\.");

  private record Implied(String name, Feature feature, Predicate<JsonNode> usedBy) {}

  private static final List<Implied> IMPLIED = List.of(
      new Implied(RESIZE, Feature.IN_PLACE_POD_VERTICAL_SCALING, _ -> false),
      new Implied("UserNamespacesSupport", Feature.USER_NAMESPACES_SUPPORT,
          spec -> !spec.path("hostUsers").asBoolean(true)),
      new Implied("SupplementalGroupsPolicy", Feature.SUPPLEMENTAL_GROUPS_POLICY,
          spec -> spec.path("securityContext").path("supplementalGroupsPolicy").asText().equals("Strict")),
      new Implied("PodLevelResources", Feature.POD_LEVEL_RESOURCES, PodAmounts::hasPodLevel),
      new Implied("DynamicResourceAllocation", Feature.DYNAMIC_RESOURCE_ALLOCATION,
          spec -> !spec.path("resourceClaims").isEmpty()),
      new Implied("ImageVolume", Feature.IMAGE_VOLUME, spec -> any(spec.path("volumes"), each -> each.has("image"))),
      new Implied("ContainerRestartRules", Feature.CONTAINER_RESTART_RULES, NodeFeatures::hasRestartRules),
      new Implied("EnvFiles", Feature.ENV_FILES, spec -> anyContainer(spec,
          container -> any(container.path("env"), variable -> variable.path("valueFrom").has("fileKeyRef")))),
      new Implied("HostnameOverride", Feature.HOSTNAME_OVERRIDE, spec -> spec.has("hostnameOverride")));

  private NodeFeatures() {}

  /** A node whose version cannot be read, such as a simulated one, counts as recent. */
  public static Set<String> lackedBy(JsonNode node) {
    var lacked = new HashSet<>(List.of(RESIZE_POD, RESIZE_INIT, RESTART_ALL));
    var version = VERSION.matcher(node.path("status").path("nodeInfo").path("kubeletVersion").asText());
    if (version.lookingAt()) {
      int minor = Integer.parseInt(version.group(1));
      IMPLIED.stream().filter(each -> minor < each.feature().since().minor()).map(Implied::name).forEach(lacked::add);
    }
    node.path("status").path("declaredFeatures").forEach(name -> lacked.remove(name.asText()));
    return Set.copyOf(lacked);
  }

  /** What a pod needs in order to run as its spec says. */
  public static List<String> neededBy(JsonNode spec) {
    var needed = new ArrayList<String>();
    for (var each : IMPLIED) {
      if (each.usedBy().test(spec)) {
        needed.add(each.name());
      }
    }
    if (anyContainer(spec, container -> any(container.path("restartPolicyRules"),
        rule -> rule.path("action").asText().equals("RestartAllContainers")))) {
      needed.add(RESTART_ALL);
    }
    return List.copyOf(needed);
  }

  /** What a valid resize needs. */
  public static List<String> neededForResize(JsonNode spec, JsonNode old) {
    var needed = new ArrayList<>(List.of(RESIZE));
    if (!spec.path("resources").equals(old.path("resources"))) {
      needed.add(RESIZE_POD);
    }
    if (!plainInitContainers(spec).equals(plainInitContainers(old))) {
      needed.add(RESIZE_INIT);
    }
    return needed;
  }

  private static List<ObjectNode> plainInitContainers(JsonNode spec) {
    return Containers.initial(spec).stream().filter(container -> !PodAmounts.isSidecar(container)).toList();
  }

  private static boolean hasRestartRules(JsonNode spec) {
    return any(spec.path("containers"), container -> container.has("restartPolicy"))
        || any(spec.path("initContainers"), container -> !container.path("restartPolicyRules").isEmpty()
            || (container.has("restartPolicy") && !PodAmounts.isSidecar(container)));
  }

  private static boolean anyContainer(JsonNode spec, Predicate<JsonNode> test) {
    return any(spec.path("containers"), test) || any(spec.path("initContainers"), test);
  }

  private static boolean any(JsonNode list, Predicate<JsonNode> test) {
    for (var item : list) {
      if (test.test(item)) {
        return true;
      }
    }
    return false;
  }
}
