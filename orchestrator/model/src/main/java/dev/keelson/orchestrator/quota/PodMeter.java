package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.Resizing;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.value.Quantity;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Counts pods, and sums up the requests and limits of their containers. */
final class PodMeter implements Meter {
  static final String REQUESTS = "requests.";

  private static final String COUNT = "count/pods";
  private static final String HUGE_PAGES = "hugepages-";
  private static final List<String> COMPUTE = List.of("cpu", "memory", "ephemeral-storage");

  /** The resources that every container must specify if a quota limits them. Kubernetes adds no others. */
  private static final Set<String> REQUIRED =
      Set.of("cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory");

  private final Instant now;

  /** @param now pods whose grace period is over use nothing, even if their node has not confirmed that */
  PodMeter(Instant now) {
    this.now = now;
  }

  @Override
  public boolean chargesUpdate(String subresource, ApiObject old, ApiObject pod) {
    return subresource.equals("resize") || PodScopes.isTerminating(spec(old)) != PodScopes.isTerminating(spec(pod));
  }

  @Override
  public Amounts usage(ApiObject object) {
    var pod = Pod.of(object.json());
    var counted = new Amounts(Map.of(COUNT, ObjectMeter.ONE));
    boolean isOverdue = countsUntil(pod).filter(end -> !end.isAfter(now)).isPresent();
    if (PodPhases.isTerminal(pod) || isOverdue) {
      return counted;
    }
    var spec = Resizing.effectiveSpec(pod);
    return counted.plus(compute(PodAmounts.requests(spec), PodAmounts.limits(spec)));
  }

  /**
   * Returns when a terminating pod stops counting, for example on a lost node. Like Kubernetes, it adds the grace
   * period to a deletionTimestamp that already includes it, which allows for clock skew.
   */
  static Optional<Instant> countsUntil(Pod pod) {
    return pod.metadata().deletionTimestamp()
        .map(time -> time.plusSeconds(pod.metadata().deletionGracePeriodSeconds().orElse(0)));
  }

  @Override
  public Set<String> covered(Set<String> hard) {
    var covered = new HashSet<>(hard);
    covered.removeIf(name -> !isTracked(name));
    return covered;
  }

  @Override
  public boolean matchesScope(Scope scope, ApiObject pod) {
    return PodScopes.matches(scope, spec(pod));
  }

  @Override
  public Optional<String> constraintError(Set<String> covered, ApiObject pod) {
    var lacking = new TreeMap<String, Set<String>>();
    var spec = spec(pod);
    if (PodAmounts.hasPodLevel(spec)) {
      return Optional.empty(); // as in Kubernetes, even if they lack a resource that the quota limits
    }
    for (var container : Containers.withResources(spec)) {
      var declared = compute(PodAmounts.requestsOf(container), PodAmounts.limitsOf(container)).names();
      covered.stream()
          .filter(name -> REQUIRED.contains(name) && !declared.contains(name))
          .forEach(name -> lacking.computeIfAbsent(name, _ -> new TreeSet<>()).add(container.name()));
    }
    return lacking.isEmpty() ? Optional.empty() : Optional.of("must specify " + lacking.entrySet().stream()
        .map(entry -> entry.getKey() + " for: " + String.join(",", entry.getValue()))
        .collect(Collectors.joining("; ")));
  }

  private static PodSpec spec(ApiObject pod) {
    return Pod.of(pod.json()).spec();
  }

  private static Amounts compute(Amounts requests, Amounts limits) {
    var amounts = new HashMap<String, Quantity>();
    amounts.put("pods", ObjectMeter.ONE);
    for (var name : COMPUTE) {
      requests.find(name).ifPresent(amount -> {
        amounts.put(name, amount);
        amounts.put(REQUESTS + name, amount);
      });
      limits.find(name).ifPresent(amount -> amounts.put("limits." + name, amount));
    }
    requests.byName().forEach((name, amount) -> {
      if (name.startsWith(HUGE_PAGES)) {
        amounts.put(name, amount);
        amounts.put(REQUESTS + name, amount);
      } else if (limitsExtended(REQUESTS + name)) {
        amounts.put(REQUESTS + name, amount);
      }
    });
    return new Amounts(amounts);
  }

  private static boolean isTracked(String name) {
    boolean compute = COMPUTE.stream().anyMatch(each ->
        name.equals(each) || name.equals(REQUESTS + each) || name.equals("limits." + each));
    boolean huge = name.startsWith(HUGE_PAGES) || name.startsWith(REQUESTS + HUGE_PAGES);
    return compute || huge || limitsExtended(name) || name.equals("pods") || name.equals(COUNT);
  }

  /** Whether a name in a quota is that of an extended resource. */
  static boolean limitsExtended(String name) {
    return name.startsWith(REQUESTS + PodClaims.CLASS_RESOURCE) || (name.startsWith(REQUESTS) && isExtended(name));
  }

  /** Whether the name is an extended resource, such as {@code nvidia.com/gpu}. */
  private static boolean isExtended(String name) {
    return name.contains("/") && !name.contains("kubernetes.io/") && !name.contains(".storageclass.storage.k8s.io/");
  }
}
