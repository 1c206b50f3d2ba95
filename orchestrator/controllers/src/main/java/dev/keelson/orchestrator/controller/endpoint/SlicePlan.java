package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;

/**
 * Distributes endpoints over the slices of one owner and address type, with as few writes as possible, because every
 * proxy reads each of them. Existing endpoints stay in their slice. New ones go first to slices that are written
 * anyway, then to one with space for all the rest, then to new slices. One controller worker uses an instance, once.
 */
final class SlicePlan {
  private final SliceTemplate template;
  private final Family family;
  private final int endpointsMax;
  private final List<EndpointSlice> creates = new ArrayList<>();
  private final List<EndpointSlice> updates = new ArrayList<>();
  private final List<EndpointSlice> deletes = new ArrayList<>();

  /** The slices to create, update and delete. New slices have no names yet. */
  record Writes(List<EndpointSlice> creates, List<EndpointSlice> updates, List<EndpointSlice> deletes) {
    Writes {
      creates = List.copyOf(creates);
      updates = List.copyOf(updates);
      deletes = List.copyOf(deletes);
    }
  }

  private SlicePlan(SliceTemplate template, Family family, int endpointsMax) {
    this.template = template;
    this.family = family;
    this.endpointsMax = endpointsMax;
  }

  /**
   * Plans the writes for one family.
   *
   * @param desired the endpoints, grouped by their set of ports
   * @param existing the slices of the family; any with another owner are deleted
   */
  static Writes of(SliceTemplate template, Family family, int endpointsMax,
      Map<NavigableSet<ResolvedPort>, List<Endpoint>> desired, Collection<EndpointSlice> existing) {
    var plan = new SlicePlan(template, family, endpointsMax);
    var byPorts = new HashMap<NavigableSet<ResolvedPort>, List<EndpointSlice>>();
    for (var slice : existing.stream().sorted(Comparator.comparing(EndpointSlice::name)).toList()) {
      if (template.owns(slice)) {
        byPorts.computeIfAbsent(ports(slice), _ -> new ArrayList<>()).add(slice);
      } else {
        plan.deletes.add(slice);
      }
    }
    desired.forEach((ports, endpoints) ->
        plan.reconcile(ports, endpoints, byPorts.getOrDefault(ports, List.of())));
    byPorts.forEach((ports, slices) -> {
      if (!desired.containsKey(ports)) {
        plan.deletes.addAll(slices);
      }
    });
    if (existing.size() == plan.deletes.size() && plan.creates.isEmpty()) {
      plan.keepPlaceholder();
    }
    plan.reuse();
    return new Writes(plan.creates, plan.updates, plan.deletes);
  }

  /** Keeps an empty placeholder slice, which shows that a service without endpoints has been reconciled. */
  private void keepPlaceholder() {
    var placeholder = template.newSlice(family, List.of());
    var reusable = deletes.stream().filter(slice -> template.owns(slice) && template.hasLabels(slice)
        && slice.endpoints().isEmpty() && slice.ports().isEmpty()).findFirst();
    reusable.ifPresentOrElse(deletes::remove, () -> creates.add(placeholder));
  }

  /** Turns pairs of a deletion and a creation into updates. */
  private void reuse() {
    var toDelete = deletes.iterator();
    while (toDelete.hasNext() && !creates.isEmpty()) {
      var old = toDelete.next();
      if (template.owns(old)) {
        toDelete.remove();
        var slice = creates.removeLast();
        var changed = old.copy();
        changed.editMetadata().setLabels(template.labels());
        changed.setEndpoints(slice.endpoints());
        changed.setPorts(slice.ports());
        updates.add(changed);
      }
    }
  }

  private void reconcile(NavigableSet<ResolvedPort> ports, List<Endpoint> desired, List<EndpointSlice> slices) {
    SequencedMap<String, Endpoint> missing = new LinkedHashMap<>();
    desired.forEach(endpoint -> missing.put(identity(endpoint), endpoint));
    var changed = new ArrayList<EndpointSlice>();
    var unchanged = new ArrayList<EndpointSlice>();
    for (var slice : slices) {
      var kept = withDesiredEndpoints(slice, missing);
      boolean same = Trees.same(slice.endpoints().json(), kept.endpoints().json());
      if (!same && kept.endpoints().isEmpty()) {
        deletes.add(slice);
      } else if (same && template.hasLabels(slice)) {
        unchanged.add(slice);
      } else {
        changed.add(kept);
      }
    }
    changed.sort(Comparator.comparingInt(slice -> -size(slice)));
    changed.forEach(slice -> fill(slice, missing));
    updates.addAll(changed);
    place(ports, missing, unchanged);
  }

  /** Returns a copy with only the still desired endpoints, updated, and removes them from {@code missing}. */
  private EndpointSlice withDesiredEndpoints(EndpointSlice slice, Map<String, Endpoint> missing) {
    var kept = slice.copy();
    kept.editMetadata().setLabels(template.labels());
    var endpoints = kept.setEndpoints(List.of()).editEndpoints();
    for (var endpoint : slice.endpoints()) {
      var wanted = missing.remove(identity(endpoint));
      if (wanted != null) {
        endpoints.add(wanted);
      }
    }
    return kept;
  }

  private void place(
      NavigableSet<ResolvedPort> ports, SequencedMap<String, Endpoint> missing, List<EndpointSlice> unchanged) {
    while (!missing.isEmpty()) {
      var withSpace = unchanged.stream().filter(slice -> size(slice) + missing.size() <= endpointsMax)
          .max(Comparator.comparingInt(SlicePlan::size));
      var slice = withSpace.map(EndpointSlice::copy).orElseGet(() -> template.newSlice(family, List.copyOf(ports)));
      fill(slice, missing);
      (withSpace.isPresent() ? updates : creates).add(slice);
    }
  }

  private void fill(EndpointSlice slice, SequencedMap<String, Endpoint> missing) {
    var endpoints = slice.editEndpoints();
    while (!missing.isEmpty() && endpoints.size() < endpointsMax) {
      endpoints.add(missing.pollFirstEntry().getValue());
    }
  }

  private static int size(EndpointSlice slice) {
    return slice.endpoints().size();
  }

  /** Returns the key that identifies an endpoint across updates. */
  private static String identity(Endpoint endpoint) {
    var reference = endpoint.targetRef();
    var addresses = endpoint.addresses();
    return String.join("|", addresses.isEmpty() ? "" : addresses.getFirst(), endpoint.hostname().orElse(""),
        reference.namespace(), reference.name());
  }

  private static NavigableSet<ResolvedPort> ports(EndpointSlice slice) {
    var ports = new TreeSet<ResolvedPort>();
    slice.ports().forEach(port -> ports.add(new ResolvedPort(port.name().orElse(""),
        port.port().orElse(-1), ResolvedPort.orTcp(port.protocolText()), port.appProtocol().orElse(""))));
    return ports;
  }
}
