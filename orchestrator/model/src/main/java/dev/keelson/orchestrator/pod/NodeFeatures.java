package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.SupplementalGroupsPolicy;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The feature gates that a pod needs of a node's agent, which would otherwise run the pod and ignore the field. An
 * agent declares the newest features in {@code status.declaredFeatures}; its version implies the others.
 */
public final class NodeFeatures {
  private static final String RESIZE = "InPlacePodVerticalScaling";
  private static final String RESIZE_POD = "InPlacePodLevelResourcesVerticalScaling";
  private static final String RESIZE_INIT = "InPlacePodVerticalScalingInitContainers";
  private static final String RESTART_ALL = "RestartAllContainersOnContainerExits";
  private static final Pattern VERSION = Pattern.compile("v1\\.(\\d{1,4})\\.");

  private record Implied(String name, Feature feature, Predicate<PodSpec> usedBy) {}

  private static final List<Implied> IMPLIED = List.of(
      new Implied(RESIZE, Feature.IN_PLACE_POD_VERTICAL_SCALING, _ -> false),
      new Implied("UserNamespacesSupport", Feature.USER_NAMESPACES_SUPPORT,
          spec -> !spec.hostUsers().orElse(true)),
      new Implied("SupplementalGroupsPolicy", Feature.SUPPLEMENTAL_GROUPS_POLICY,
          spec -> spec.securityContext().supplementalGroupsPolicy() == SupplementalGroupsPolicy.STRICT),
      new Implied("PodLevelResources", Feature.POD_LEVEL_RESOURCES, PodAmounts::hasPodLevel),
      new Implied("DynamicResourceAllocation", Feature.DYNAMIC_RESOURCE_ALLOCATION,
          spec -> !spec.resourceClaims().isEmpty()),
      new Implied("ImageVolume", Feature.IMAGE_VOLUME, spec -> any(spec.volumes(), Volume::hasImage)),
      new Implied("ContainerRestartRules", Feature.CONTAINER_RESTART_RULES, NodeFeatures::hasRestartRules),
      new Implied("EnvFiles", Feature.ENV_FILES, spec -> anyContainer(spec,
          container -> any(container.env(), variable -> variable.valueFrom().hasFileKeyRef()))),
      new Implied("HostnameOverride", Feature.HOSTNAME_OVERRIDE, PodSpec::hasHostnameOverride));

  private NodeFeatures() {}

  /** Returns the features that the node lacks. An unreadable version, as on a simulated node, counts as recent. */
  public static Set<String> missingOn(Node node) {
    var missing = new HashSet<>(List.of(RESIZE_POD, RESIZE_INIT, RESTART_ALL));
    var version = VERSION.matcher(node.status().nodeInfo().kubeletVersion());
    if (version.lookingAt()) {
      int minor = Integer.parseInt(version.group(1));
      IMPLIED.stream().filter(each -> minor < each.feature().since().minor()).map(Implied::name).forEach(missing::add);
    }
    node.status().declaredFeatures().forEach(missing::remove);
    return Set.copyOf(missing);
  }

  /** What a pod needs in order to run as its spec says. */
  public static List<String> neededBy(PodSpec spec) {
    var needed = new ArrayList<String>();
    for (var each : IMPLIED) {
      if (each.usedBy().test(spec)) {
        needed.add(each.name());
      }
    }
    if (anyContainer(spec, container -> any(container.restartPolicyRules(),
        rule -> rule.action().equals("RestartAllContainers")))) {
      needed.add(RESTART_ALL);
    }
    return List.copyOf(needed);
  }

  /** What a valid resize needs. */
  public static List<String> neededForResize(PodSpec spec, PodSpec old) {
    var needed = new ArrayList<>(List.of(RESIZE));
    if (!spec.resources().equals(old.resources())) {
      needed.add(RESIZE_POD);
    }
    if (!plainInitContainers(spec).equals(plainInitContainers(old))) {
      needed.add(RESIZE_INIT);
    }
    return needed;
  }

  private static List<Container> plainInitContainers(PodSpec spec) {
    return spec.initContainers().stream().filter(container -> !Containers.isSidecar(container)).toList();
  }

  private static boolean hasRestartRules(PodSpec spec) {
    return any(spec.containers(), Container::hasRestartPolicy)
        || any(spec.initContainers(), container -> !container.restartPolicyRules().isEmpty()
            || (container.hasRestartPolicy() && !Containers.isSidecar(container)));
  }

  private static boolean anyContainer(PodSpec spec, Predicate<Container> test) {
    return any(spec.containers(), test) || any(spec.initContainers(), test);
  }

  private static <T> boolean any(List<T> list, Predicate<T> test) {
    for (var item : list) {
      if (test.test(item)) {
        return true;
      }
    }
    return false;
  }
}
