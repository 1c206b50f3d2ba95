package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.DNSPolicy;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodTemplate;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.List;

/** The defaults of pods and pod templates. Some apply to pods only, so that templates stay as they were written. */
public final class PodDefaults {
  private static final List<String> POD_LEVEL = List.of("cpu", "memory");
  private static final String HUGE_PAGES = "hugepages-";

  private PodDefaults() {}

  public static void pod(Pod pod) {
    var spec = pod.editSpec();
    spec(spec);
    for (var containers : List.of(spec.containers(), spec.initContainers())) {
      containers.forEach(PodDefaults::requests);
      if (spec.hostNetwork()) {
        containers.forEach(PodDefaults::hostPorts);
      }
    }
    podLevelResources(pod);
    spec.setEnableServiceLinksIfUnset(true);
    var status = pod.status();
    status.containerStatuses().forEach(PodDefaults::containerStatus);
    status.initContainerStatuses().forEach(PodDefaults::containerStatus);
    status.ephemeralContainerStatuses().forEach(PodDefaults::containerStatus);
  }

  private static void containerStatus(ContainerStatus status) {
    ResourceDefaults.round(status.allocatedResources());
    ResourceDefaults.requirements(status.resources());
  }

  /**
   * Defaults pod-level resources. Huge page limits default to those of the containers. If the pod then has limits, its
   * CPU and memory requests default to those of the containers, or else to its limits.
   */
  public static void podLevelResources(Pod pod) {
    var spec = pod.spec();
    if (PodAmounts.hasPodLevel(spec)) {
      try {
        fillPodLevel(spec);
      } catch (InvalidValue _) {
        // Decoding and validation refuse what is not a quantity.
      }
    }
  }

  private static void fillPodLevel(PodSpec spec) {
    var requests = PodAmounts.requestsOf(spec);
    var limits = PodAmounts.limitsOf(spec).withDefaults(PodAmounts.containerLimits(spec)
        .filter(entry -> entry.getKey().startsWith(HUGE_PAGES) && !requests.names().contains(entry.getKey())));
    if (limits.isEmpty()) {
      return;
    }
    spec.resources().setLimits(limits.byName());
    var filled = requests.withDefaults(PodAmounts.containerRequests(spec).only(POD_LEVEL))
        .withDefaults(limits.filter(entry -> POD_LEVEL.contains(entry.getKey())
            || entry.getKey().startsWith(HUGE_PAGES)));
    if (!filled.isEmpty()) {
      spec.resources().setRequests(filled.byName());
    }
  }

  public static void podTemplate(PodTemplate template) {
    template(template.template());
  }

  /** Defaults missing requests to the limits. */
  private static void requests(Container container) {
    var resources = container.resources();
    if (!resources.limits().isEmpty()) {
      ResourceDefaults.addMissing(resources.editRequests(), resources.limits());
    }
  }

  private static void hostPorts(Container container) {
    container.ports().forEach(port -> port.setHostPortIfUnset(port.containerPort()));
  }

  static void template(PodTemplateSpec template) {
    if (template.isPresent()) {
      template.editMetadata();
      spec(template.editSpec());
    }
  }

  private static void spec(PodSpec spec) {
    spec.volumes().forEach(VolumeDefaults::volume);
    spec.initContainers().forEach(ContainerDefaults::container);
    spec.containers().forEach(ContainerDefaults::container);
    spec.ephemeralContainers().forEach(each -> ContainerDefaults.container(Container.of(each.json())));
    spec.setRestartPolicyIfUnset(RestartPolicy.ALWAYS);
    spec.setTerminationGracePeriodSecondsIfUnset(30);
    spec.setDnsPolicyIfUnset(DNSPolicy.CLUSTER_FIRST);
    spec.editSecurityContext();
    spec.setSchedulerNameIfUnset("default-scheduler");
    syncServiceAccount(spec);
    ResourceDefaults.requirements(spec.resources());
    ResourceDefaults.round(spec.overhead());
  }

  /** Keeps {@code serviceAccountName} equal to its deprecated alias {@code serviceAccount}. */
  private static void syncServiceAccount(PodSpec spec) {
    var account = spec.serviceAccountName().isEmpty() ? spec.serviceAccount() : spec.serviceAccountName();
    if (!account.isEmpty()) {
      spec.setServiceAccountName(account).setServiceAccount(account);
    }
  }
}
