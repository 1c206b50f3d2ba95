package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;

/** Checks resource quantities and the names of resources. */
public final class Amounts {
  private static final Set<String> CONTAINER_RESOURCES = Set.of("cpu", "memory", "ephemeral-storage");
  private static final Set<String> STANDARD = Set.of("cpu", "memory", "ephemeral-storage", "storage", "requests.cpu",
      "requests.memory", "requests.ephemeral-storage", "limits.cpu", "limits.memory", "limits.ephemeral-storage",
      "pods", "resourcequotas", "services", "replicationcontrollers", "secrets", "configmaps",
      "persistentvolumeclaims", "services.nodeports", "services.loadbalancers", "requests.storage");
  private static final Set<String> QUOTA_RESOURCES = Set.of("cpu", "memory", "ephemeral-storage", "requests.cpu",
      "requests.memory", "requests.storage", "requests.ephemeral-storage", "limits.cpu", "limits.memory",
      "limits.ephemeral-storage", "pods", "resourcequotas", "services", "replicationcontrollers", "secrets",
      "configmaps", "persistentvolumeclaims", "services.nodeports", "services.loadbalancers");
  private static final Set<String> COUNTED = Set.of("pods", "resourcequotas", "services", "replicationcontrollers",
      "secrets", "configmaps", "persistentvolumeclaims", "services.nodeports", "services.loadbalancers");
  private static final String HUGE_PAGES = "hugepages-";

  private Amounts() {}

  /** Returns empty for an absent value, and for an invalid one, which decoding has already rejected. */
  public static Optional<Quantity> of(FieldValue amount) {
    if (amount.blank()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Quantity.parse(amount.text()));
    } catch (InvalidValue notAnAmount) {
      return Optional.empty();
    }
  }

  /** Compares two quantities. Returns 0 if either is absent. */
  public static int compare(FieldValue left, FieldValue right) {
    var first = of(left);
    var second = of(right);
    return first.isPresent() && second.isPresent() ? first.get().compareTo(second.get()) : 0;
  }

  /** Checks that a quantity is not negative, and is an integer for an indivisible resource. */
  public static void amount(String resource, FieldValue amount) {
    var quantity = of(amount);
    if (quantity.isEmpty()) {
      return;
    }
    if (quantity.get().amount().signum() < 0) {
      amount.invalid(amount.text(), "must be greater than or equal to 0");
    }
    if (isIntegral(resource) && quantity.get().amount().remainder(BigDecimal.ONE).signum() != 0) {
      amount.invalid(amount.text(), "must be an integer");
    }
  }

  public static void positive(FieldValue amount) {
    if (of(amount).map(quantity -> quantity.amount().signum() <= 0).orElse(true)) {
      amount.invalid(amount.present() ? amount.text() : "0", "must be greater than zero");
    }
  }

  private static boolean isIntegral(String resource) {
    return COUNTED.contains(resource) || isExtended(resource);
  }

  /** Checks a container's resource name, such as {@code cpu}, {@code hugepages-2Mi} or {@code example.com/gpu}. */
  public static void containerResource(String name, FieldValue place) {
    resource(name, place);
    if (!name.contains("/") && !CONTAINER_RESOURCES.contains(name) && !isHugePages(name)) {
      place.invalid(name, "must be a standard resource for containers");
    } else if (name.contains("/") && !isNative(name) && !isExtended(name)) {
      place.invalid(name, "doesn't follow extended resource name standard");
    }
  }

  /** Checks the rules for all resource names. */
  public static void resource(String name, FieldValue place) {
    var problems = Labels.keyErrors(name);
    problems.forEach(problem -> place.invalid(name, problem));
    if (problems.isEmpty() && !name.contains("/") && !STANDARD.contains(name) && !isHugePages(name)
        && !name.startsWith("requests.hugepages-")) {
      place.invalid(name, "must be a standard resource type or fully qualified");
    }
  }

  /** Checks a quota's resource name, which may be an object count such as {@code count/jobs.batch}. */
  public static void quotaResource(String name, FieldValue place) {
    resource(name, place);
    if (!name.contains("/") && !isStandardQuotaName(name) && !isHugePages(name)
        && !name.startsWith("requests.hugepages-")) {
      place.invalid(name, "must be a standard resource for quota");
    }
  }

  /** Whether this is a standard quota resource, unlike {@code count/jobs.batch}. */
  public static boolean isStandardQuotaName(String name) {
    return QUOTA_RESOURCES.contains(name);
  }

  public static boolean isHugePages(String name) {
    return name.startsWith(HUGE_PAGES);
  }

  /** Whether the limit may exceed the request, which huge pages and extended resources do not allow. */
  public static boolean mayBeOvercommitted(String name) {
    return isNative(name) && !isHugePages(name);
  }

  public static boolean isNative(String name) {
    return !name.contains("/") || name.contains("kubernetes.io/");
  }

  public static boolean isExtended(String name) {
    return !isNative(name) && !name.startsWith("requests.") && Labels.keyErrors("requests." + name).isEmpty();
  }
}
