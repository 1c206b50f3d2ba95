package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.ForZone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Assigns endpoints to the clients of a zone: their own, unless another zone would have too few endpoints for its share
 * of the clients. The limits are those of Kubernetes' topology aware routing.
 */
final class ZoneHints {
  /** The maximum extra load of an endpoint, relative to an even distribution. */
  private static final double OVERLOAD_MAX = 0.2;

  private ZoneHints() {}

  /**
   * Sets the hints, or returns why there are none.
   *
   * @param ready the ready endpoints, in a stable order
   * @param shares each zone's share of the clients
   */
  static Optional<String> put(List<Endpoint> ready, SortedMap<String, Double> shares) {
    int count = ready.size();
    if (shares.isEmpty()) {
      return Optional.of(
          "Insufficient Node information: allocatable CPU or zone not specified on one or more nodes");
    }
    if (shares.size() > count) {
      return disabledReason("Insufficient number of endpoints", count, shares);
    }
    if (shares.values().stream().mapToInt(share -> minEndpoints(share * count)).sum() > count) {
      return disabledReason(
          "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold",
          count, shares);
    }
    if (ready.stream().anyMatch(endpoint -> zone(endpoint).isEmpty())) {
      return Optional.of("One or more endpoints do not have a zone specified");
    }
    ready.forEach(endpoint -> assign(endpoint, zone(endpoint)));
    balance(ready, shares);
    return Optional.empty();
  }

  private static Optional<String> disabledReason(String what, int endpoints, Map<String, Double> zones) {
    return Optional.of("%s (%d endpoints, %d zones)".formatted(what, endpoints, zones.size()));
  }

  private static int minEndpoints(double fair) {
    return (int) Math.ceil(fair / (1 + OVERLOAD_MAX));
  }

  static void assign(Endpoint endpoint, String zone) {
    endpoint.editHints().setForZones(List.of(ForZone.empty().setName(zone)));
  }

  private static String zone(Endpoint endpoint) {
    return endpoint.zone().orElse("");
  }

  /** Moves endpoints from zones above their share to zones below it, as long as both get closer to their share. */
  private static void balance(List<Endpoint> ready, SortedMap<String, Double> shares) {
    var surplus = new TreeMap<String, Double>();
    var deficit = new TreeMap<String, Double>();
    shares.forEach((zone, share) -> {
      double fair = share * ready.size();
      double excess = ready.stream().filter(endpoint -> zone(endpoint).equals(zone)).count()
          - Math.max(fair, minEndpoints(fair));
      (excess > 0 ? surplus : deficit).put(zone, Math.abs(excess));
    });
    while (!surplus.isEmpty() && !deficit.isEmpty()) {
      var from = largest(surplus);
      var to = largest(deficit);
      if (Math.min(from.getValue(), to.getValue()) < 0.5 || Math.max(from.getValue(), to.getValue()) < 1) {
        return;
      }
      ready.stream().filter(endpoint -> zone(endpoint).equals(from.getKey()) && isForItsZone(endpoint)).findFirst()
          .ifPresent(endpoint -> assign(endpoint, to.getKey()));
      surplus.merge(from.getKey(), -1.0, Double::sum);
      deficit.merge(to.getKey(), -1.0, Double::sum);
    }
  }

  private static boolean isForItsZone(Endpoint endpoint) {
    return endpoint.hints().forZones().find(zone(endpoint)).isPresent();
  }

  private static Map.Entry<String, Double> largest(SortedMap<String, Double> zones) {
    return zones.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
  }
}
