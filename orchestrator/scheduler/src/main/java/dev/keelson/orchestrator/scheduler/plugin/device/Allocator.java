package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.cel.Budget;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.device.Inventory;
import dev.keelson.orchestrator.scheduler.snapshot.device.PoolDevice;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import dev.keelson.orchestrator.scheduler.snapshot.device.Usage;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Searches devices for claims, depth first and in the order of the inventory. Only the thread of one scheduling attempt
 * uses an instance.
 */
final class Allocator {
  /** The API's limit on the devices of one claim. */
  static final int RESULTS_MAX = 32;

  /** The search limits per node and in total (about a second), because constraints make the search exponential. */
  private static final int NODE_STEPS_MAX = 100_000;
  private static final int STEPS_MAX = 2_000_000;

  private final Inventory inventory;
  private final Selectors selectors;
  private final Usage usage;
  private final Budget budget = new Budget(Budget.RULES);
  private final List<ResourceClaim> claims;
  private final InstantSource clock;

  /** The timeout of the search on one node; zero for none. */
  private final Duration timeout;

  private final List<Need> needs = new ArrayList<>();

  private int steps;

  /** A request of the claim with that index. */
  private record Need(int claim, List<Request> alternatives) {}

  /**
   * The candidate devices for a request.
   *
   * @param failure a selector's error on the next device, which counts only if these candidates are not enough
   */
  private record Candidates(List<Pick> picks, Optional<Unallocatable> failure) {}

  /** Throws an {@link Unallocatable} if no node could satisfy the claims. */
  Allocator(List<ResourceClaim> claims, DeviceObjects objects, Duration timeout) {
    this.clock = objects.clock();
    this.timeout = timeout;
    this.claims = claims;
    var classes = objects.classes();
    for (int i = 0; i < claims.size(); i++) {
      long minDevices = 0;
      for (var request : claims.get(i).spec().devices().requests()) {
        var alternatives = Request.alternatives(request, classes);
        needs.add(new Need(i, alternatives));
        minDevices += alternatives.stream().mapToLong(each -> Math.min(each.count(), Integer.MAX_VALUE)).min()
            .orElseThrow();
      }
      if (minDevices > RESULTS_MAX) {
        throw new Unallocatable("claim " + claims.get(i).name() + ": number of requested devices " + minDevices
            + " exceeds the claim limit of " + RESULTS_MAX);
      }
    }
    inventory = objects.inventory();
    selectors = objects.selectors();
    usage = new Usage(inventory, objects.allocations());
  }

  boolean hasAlternatives() {
    return needs.stream().anyMatch(need -> need.alternatives().size() > 1);
  }

  /**
   * Returns the devices for each claim, in the order of the claims; empty if the node has too few.
   *
   * @throws Unallocatable if that cannot be decided
   */
  Optional<List<List<Pick>>> allocateOn(NodeFacts node) {
    var search = new Search(node);
    try {
      if (search.hasEnough() && search.satisfy(0)) {
        return Optional.of(search.chosen.stream().map(List::copyOf).toList());
      }
    } finally {
      search.chosen.forEach(picks -> search.undo(picks, 0));
    }
    var pool = inventory.unusablePool(node);
    if (pool.isPresent()) {
      throw new Unallocatable("cannot allocate all claims: a resource pool is incomplete or invalid");
    }
    return Optional.empty();
  }

  /** The backtracking search on one node. */
  private final class Search {
    private final NodeFacts node;
    private final List<PoolDevice> devices;
    private final Instant deadline = timeout.isZero() ? Instant.MAX : clock.instant().plus(timeout);
    private final int stepsMax = Math.min(steps + NODE_STEPS_MAX, STEPS_MAX);
    private final List<List<Pick>> chosen = claims.stream().<List<Pick>>map(_ -> new ArrayList<>()).toList();
    private final IdentityHashMap<Request, Candidates> known = new IdentityHashMap<>();

    /** The devices that were available when the search began. */
    private final Set<PoolDevice> open;

    Search(NodeFacts node) {
      this.node = node;
      this.devices = inventory.on(node);
      this.open = devices.stream().filter(usage::isAvailable).collect(Collectors.toSet());
    }

    /** Whether there may be enough devices. Avoids a full search when several requests compete for too few. */
    boolean hasEnough() {
      var simple = needs.stream().map(Need::alternatives).filter(all -> all.size() == 1).map(List::getFirst)
          .filter(request -> !request.isAdmin() && !request.isForAll()).toList();
      var suitable = simple.stream().flatMap(request -> candidates(request).picks().stream()).map(Pick::device)
          .collect(Collectors.toSet());
      return suitable.size() >= simple.stream().mapToLong(Request::count).sum()
          || suitable.stream().anyMatch(PoolDevice::isShareable)
          || simple.stream().anyMatch(request -> candidates(request).failure().isPresent());
    }

    /** Satisfies this need and all later ones, or leaves everything as it was. */
    boolean satisfy(int index) {
      if (index == needs.size()) {
        return true;
      }
      var need = needs.get(index);
      for (var request : need.alternatives()) {
        var candidates = candidates(request);
        long count = request.isForAll() ? candidates.picks().size() : request.count();
        if (count > 0 && count <= RESULTS_MAX - chosen.get(need.claim()).size()
            && choose(index, candidates.picks(), 0, count)) {
          return true;
        }
        if (candidates.failure().isPresent()) {
          throw candidates.failure().get();
        }
      }
      return false;
    }

    /** Tries combinations, not permutations: each further device has a higher index than the previous one. */
    private boolean choose(int index, List<Pick> candidates, int from, long missing) {
      if (missing == 0) {
        return satisfy(index + 1);
      }
      int claim = needs.get(index).claim();
      var picks = chosen.get(claim);
      var constraints = claims.get(claim).spec().devices().constraints();
      int before = picks.size();
      for (int i = from; i + missing <= candidates.size(); i++) {
        step();
        var pick = candidates.get(i);
        if (isFree(pick) && pick.isCompatibleWith(picks, constraints)) {
          take(picks, pick);
          if (choose(index, candidates, i + 1, missing - 1)) {
            return true;
          }
          undo(picks, before);
        }
      }
      return false;
    }

    private void step() {
      if (++steps > stepsMax) {
        throw new Unallocatable("gave up searching for devices: the claims allow too many combinations");
      }
      checkDeadline();
    }

    private void checkDeadline() {
      if (clock.instant().isAfter(deadline)) {
        throw new Unallocatable("timed out trying to allocate devices");
      }
    }

    private boolean isFree(Pick pick) {
      return pick.request().tolerates(pick.device()) && (pick.request().isAdmin()
          || (usage.isAvailable(pick.device()) && usage.hasRoom(pick.device(), pick.consumed())));
    }

    private void take(List<Pick> picks, Pick pick) {
      picks.add(pick);
      if (!pick.request().isAdmin()) {
        usage.take(pick.device().id(), pick.device().isShareable(), pick.consumed());
      }
    }

    void undo(List<Pick> picks, int size) {
      while (picks.size() > size) {
        var pick = picks.removeLast();
        if (!pick.request().isAdmin()) {
          usage.release(pick.device().id(), pick.consumed());
        }
      }
    }

    private Candidates candidates(Request request) {
      return known.computeIfAbsent(request, this::find);
    }

    /** A request for all devices also selects those that it cannot have, and so fails. */
    private Candidates find(Request request) {
      var pool = request.isForAll() ? inventory.unusablePool(node) : Optional.<String>empty();
      if (pool.isPresent()) {
        throw new Unallocatable("request " + request.name() + ": asks for all devices, but " + pool.get());
      }
      var picks = new ArrayList<Pick>();
      try {
        for (var device : devices) {
          checkDeadline();
          if ((request.isForAll() || ((request.isAdmin() || open.contains(device)) && request.tolerates(device)))
              && request.selects(device, selectors, budget)) {
            Pick.of(request, device).ifPresent(picks::add);
          }
        }
      } catch (Unallocatable failure) {
        return new Candidates(request.isForAll() ? List.of() : picks, Optional.of(failure));
      }
      return new Candidates(picks, Optional.empty());
    }
  }
}
