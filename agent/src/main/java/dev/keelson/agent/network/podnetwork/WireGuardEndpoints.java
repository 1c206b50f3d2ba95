package dev.keelson.agent.network.podnetwork;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when a peer's endpoint is written. WireGuard learns endpoints from authenticated packets, and only a learned
 * one leads through NAT, so an endpoint is replaced only if the peer is silent or has moved. Does no I/O. Only the
 * worker of {@link PodNetwork} uses it.
 */
final class WireGuardEndpoints {
  /** The longest lifetime of a session. Keepalives make a live peer renew it earlier. */
  private static final Duration SILENCE_TIMEOUT = Duration.ofMinutes(3);
  /** How long each endpoint is tried: enough for several handshake attempts. */
  private static final Duration TRIAL_PERIOD = Duration.ofSeconds(20);
  private static final String NONE = "(none)";

  /** A peer as the device has it. */
  record Observed(String endpoint, long receivedBytes) {}

  private record Tracked(List<String> candidates, long receivedBytes, Instant deadline) {}

  private final Map<String, Tracked> tracked = new HashMap<>();

  /** Parses the peers in the output of {@code wg show DEVICE dump}, by public key. */
  static Map<String, Observed> parse(String dump) {
    var peers = new HashMap<String, Observed>();
    dump.lines().skip(1).map(line -> line.split("\t", -1)).filter(fields -> !fields[2].equals(NONE))
        .forEach(fields -> peers.put(fields[0], new Observed(fields[2], Long.parseLong(fields[5]))));
    return peers;
  }

  /** Returns a peer's possible endpoints, the likeliest first. Many routers do not support hairpin NAT. */
  static List<String> candidates(Topology topology, List<String> ownExternal, Peer peer, List<String> peerExternal) {
    var own = topology.self().addresses();
    var internal = own.stream().flatMap(address -> peer.gateway(address).stream()).limit(1).toList();
    var external = peerExternal.stream()
        .filter(address -> own.stream().anyMatch(each -> Peer.sameFamily(each, address))).limit(2).toList();
    boolean near = internal.stream().anyMatch(topology::isOnLink) || external.stream().anyMatch(ownExternal::contains);
    return (near ? Stream.of(internal, external) : Stream.of(external, internal)).flatMap(List::stream).distinct()
        .map(address -> (Peer.isIpv6(address) ? "[" + address + "]" : address) + ":" + WireGuard.PORT).toList();
  }

  /** Returns the endpoints to write. All maps are by public key. */
  Map<String, String> changes(Map<String, List<String>> candidates, Map<String, Observed> device, Instant now) {
    tracked.keySet().retainAll(candidates.keySet());
    var changes = new HashMap<String, String>();
    candidates.forEach((key, endpoints) -> change(key, endpoints, device.getOrDefault(key, new Observed(NONE, 0)), now)
        .ifPresent(endpoint -> changes.put(key, endpoint)));
    return changes;
  }

  private Optional<String> change(String key, List<String> candidates, Observed seen, Instant now) {
    var before = tracked.get(key);
    var deadline = before != null && before.receivedBytes() == seen.receivedBytes() ? before.deadline()
        : now.plus(seen.receivedBytes() == 0 ? TRIAL_PERIOD : SILENCE_TIMEOUT);
    int index = candidates.indexOf(seen.endpoint());
    boolean moved = index < 0 && before != null && before.candidates().contains(seen.endpoint());
    boolean replace = !candidates.isEmpty() && (seen.endpoint().equals(NONE) || moved || !now.isBefore(deadline));
    tracked.put(key, new Tracked(candidates, seen.receivedBytes(), replace ? now.plus(TRIAL_PERIOD) : deadline));
    return replace ? Optional.of(candidates.get((index + 1) % candidates.size()))
        .filter(next -> !next.equals(seen.endpoint())) : Optional.empty();
  }
}
