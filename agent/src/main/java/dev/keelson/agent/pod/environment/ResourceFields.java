package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceFieldSelector;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;

/** Resolves {@code resourceFieldRef}s to the container's requests and limits. */
public final class ResourceFields {
  private ResourceFields() {}

  /** Returns the container that the reference names. */
  public static Container container(Pod pod, ResourceFieldSelector reference) throws ConfigFailure {
    var name = reference.containerName();
    return Containers.find(pod.spec(), name).orElseThrow(() -> new ConfigFailure("container " + name + " not found"));
  }

  /**
   * Returns a request or limit in units of the reference's divisor, rounded up. Where a container has no limit, its
   * pod's applies, or else the node's.
   *
   * @param allocatable the node's allocatable resources, by name
   */
  public static String value(Pod pod, Container container, ResourceFieldSelector reference,
      Map<String, String> allocatable) throws ConfigFailure {
    var path = reference.resource();
    int dot = path.indexOf('.');
    boolean isLimit = path.startsWith("limits.");
    if (!isLimit && !path.startsWith("requests.")) {
      throw new ConfigFailure("unsupported container resource: " + path);
    }
    var resource = path.substring(dot + 1);
    var amount = (isLimit ? container.resources().limits() : container.resources().requests()).getOrZero(resource);
    if (isLimit && amount.amount().signum() == 0) {
      var podLimit = pod.spec().resources().limits().getOrZero(resource);
      amount = podLimit.amount().signum() == 0 ? Quantity.parse(allocatable.getOrDefault(resource, "0")) : podLimit;
    }
    var divisor = reference.divisor();
    var unit = divisor.amount().signum() == 0 ? BigDecimal.ONE : divisor.amount();
    return amount.amount().divide(unit, 0, RoundingMode.UP).toBigInteger().toString();
  }
}
