package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.agent.network.proxy.plan.ClusterAddresses;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.Planner;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps the plans of all services, and after a change recomputes only the affected ones. The proxy's worker owns all
 * fields; informers only call {@link #markChanged}.
 */
final class ServicePlans {
  private final ServiceCache services;
  private final Set<ObjectKey> due = ConcurrentHashMap.newKeySet();
  private final SortedMap<ObjectKey, List<PortPlan>> plans = new TreeMap<>();

  /** Plans as they were last written, of services that have changed since. */
  private final SortedMap<ObjectKey, List<PortPlan>> former = new TreeMap<>();
  /** Plans that the kernel has refused. Their services have no rules until the plans change or are retried. */
  private final Map<ObjectKey, List<PortPlan>> refused = new HashMap<>();
  /** The last warning about each service that has a problem, so that it is not repeated at each change. */
  private final Map<ObjectKey, String> warnings = new HashMap<>();
  private final ClusterAddresses addresses;
  private final RuleReporter reporter;
  private Optional<NodeLocation> plannedFor = Optional.empty();
  private Observations observed = Observations.NONE;
  private boolean written;

  /** The plans of a service with all addresses that it claims, or the reason why it has none. */
  private record Draft(Service service, List<PortPlan> plans, Optional<String> failure) {}

  ServicePlans(ServiceCache services, ClusterAddresses addresses, RuleReporter reporter) {
    this.services = services;
    this.addresses = addresses;
    this.reporter = reporter;
  }

  /** Marks a service as changed. Thread-safe. */
  void markChanged(ObjectKey service) {
    due.add(service);
  }

  void observe(Observations now) {
    if (!now.unreachable().equals(observed.unreachable())) {
      due.addAll(plans.keySet());
    } else if (!now.equals(observed)) {
      var pods = now.podsChangedSince(observed);
      plans.keySet().stream().filter(service -> services.hasEndpoint(service, pods)).forEach(due::add);
    }
    observed = now;
  }

  /** Returns all changes since {@link #markWritten()}. The result is valid until the next call of either method. */
  PlanChange recompute(NodeLocation nodeLocation) {
    if (!plannedFor.equals(Optional.of(nodeLocation))) {
      plannedFor = Optional.of(nodeLocation);
      written = false;
      due.addAll(plans.keySet());
      retryRefused();
    }
    var fresh = new TreeMap<ObjectKey, Draft>();
    var claimants = new HashSet<ObjectKey>();
    for (var key : List.copyOf(due)) {
      due.remove(key); // before it is read: a change after this brings it back
      var draft = plan(key, nodeLocation);
      fresh.put(key, draft);
      claimants.addAll(addresses.put(key, draft.service(), draft.plans()));
    }
    claimants.forEach(key -> fresh.computeIfAbsent(key, _ -> plan(key, nodeLocation)));
    fresh.forEach(this::adopt);
    boolean restIsWritten = written;
    written = false;
    return new PlanChange(nodeLocation, Collections.unmodifiableSortedMap(plans),
        Collections.unmodifiableSortedMap(former), restIsWritten);
  }

  private Draft plan(ObjectKey key, NodeLocation nodeLocation) {
    var service = service(key);
    try {
      var planned = Planner.plan(service, services.slices(key), nodeLocation, observed);
      return new Draft(service, planned, Optional.empty());
    } catch (RuntimeException failed) {
      return new Draft(service, List.of(), Optional.of(String.valueOf(failed.getMessage())));
    }
  }

  private Service service(ObjectKey key) {
    return services.service(key).orElse(Service.ABSENT);
  }

  private void adopt(ObjectKey key, Draft draft) {
    var ignored = new ArrayList<String>();
    var wanted = addresses.permitted(key, draft.plans(), ignored::add);
    if (wanted.equals(refused.get(key))) {
      return;
    }
    refused.remove(key);
    replace(key, wanted);
    if (draft.failure().isPresent()) {
      warnOfFailure(key, draft.failure().get());
    } else if (!ignored.isEmpty()) {
      warn(key, "AddressIgnored",
          ignored.getFirst() + (ignored.size() == 1 ? "" : " (and " + (ignored.size() - 1) + " more are ignored)"));
    } else {
      warnings.remove(key);
    }
  }

  /** Leaves out a service whose rules the kernel refuses. Without rules no client can reach it. */
  void refuse(ObjectKey key, String cause) {
    refused.put(key, plans.getOrDefault(key, List.of()));
    replace(key, List.of());
    warnOfFailure(key, cause);
  }

  /** Gives the refused services another try, because the kernel may have changed. */
  void retryRefused() {
    due.addAll(refused.keySet());
    warnings.keySet().removeAll(refused.keySet());
    refused.clear();
  }

  private void warnOfFailure(ObjectKey key, String cause) {
    warn(key, "FailedToWriteRules", "The Service is unreachable through this node: " + cause);
  }

  private void warn(ObjectKey key, String reason, String message) {
    services.service(key).filter(_ -> !message.equals(warnings.put(key, message)))
        .ifPresent(service -> reporter.warn(Service.TYPE, service, reason, message));
  }

  private void replace(ObjectKey key, List<PortPlan> wanted) {
    var before = plans.getOrDefault(key, List.of());
    if (!wanted.equals(before)) {
      former.putIfAbsent(key, before);
      plans.put(key, wanted);
    }
    if (wanted.isEmpty()) {
      plans.remove(key);
    }
  }

  /** Records that the kernel has no rules for services. */
  void markRemoved() {
    written = false;
  }

  /** Records that the last result of {@link #recompute} has been written. */
  void markWritten() {
    written = true;
    former.clear();
  }
}
