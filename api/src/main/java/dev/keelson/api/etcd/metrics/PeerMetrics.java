package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Histogram;
import dev.keelson.raft.PeerStats;
import dev.keelson.raft.Replica;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Sample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** etcd's metrics of the connections between members. */
public final class PeerMetrics {
  private static final String TO = "To";
  private static final String FROM = "From";

  private final Replica replica;

  public PeerMetrics(Replica replica) {
    this.replica = replica;
  }

  public List<Family> families() {
    return List.of(
        counter("etcd_network_peer_sent_bytes_total", "The total number of bytes sent to peers.",
            TO, PeerStats::sentBytes),
        counter("etcd_network_peer_received_bytes_total", "The total number of bytes received from peers.",
            FROM, PeerStats::receivedBytes),
        counter("etcd_network_peer_sent_failures_total", "The total number of send failures from peers.",
            TO, PeerStats::sendFailures),
        Family.histograms("etcd_network_peer_round_trip_time_seconds", "Round-Trip-Time histogram between peers",
            () -> {
              var roundTrips = new LinkedHashMap<Map<String, String>, Histogram>();
              replica.peerStats().forEach((id, stats) -> roundTrips.put(label(TO, id), stats.roundTrips()));
              return roundTrips;
            }));
  }

  private Family counter(String name, String help, String label, ToDoubleFunction<PeerStats> value) {
    return new Family(name, Family.Kind.COUNTER, help, () -> replica.peerStats().entrySet().stream()
        .map(peer -> Sample.of(label(label, peer.getKey()), value.applyAsDouble(peer.getValue())))
        .toList());
  }

  private static Map<String, String> label(String name, long memberId) {
    return Map.of(name, Long.toHexString(memberId));
  }
}
