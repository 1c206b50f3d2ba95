package dev.keelson.bench.campaign.record;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The requests of one client to one target.
 *
 * @param client its machine, or {@link #OUTSIDE}
 * @param name the stream's name in {@code bench/scripts/campaign.yaml}
 */
public record RequestStream(int client, String name) {
  public static final int OUTSIDE = 0;

  public static List<RequestStream> all(List<Integer> nodes) {
    var all = new ArrayList<RequestStream>();
    List.of("spread", "spread-kept", "single").forEach(name -> all.add(new RequestStream(OUTSIDE, name)));
    for (int node : nodes) {
      List.of("spread", "spread-kept", "spread-udp", "single", "fenced", "dns")
          .forEach(name -> all.add(new RequestStream(node, name)));
    }
    return all;
  }

  /** Returns the target application, or empty for DNS, which each node serves itself. */
  public Optional<App> app() {
    return name.equals("dns") ? Optional.empty() : Optional.of(App.ofKeyword(name.split("-", -1)[0]));
  }

  /** Whether the client keeps one TCP connection, until that is reset or has hung for 10 s. */
  public boolean isKeepAlive() {
    return name.endsWith("-kept");
  }

  /** Whether the client sends all requests in one UDP flow. */
  public boolean isUdp() {
    return name.endsWith("-udp");
  }

  @Override
  public String toString() {
    return (client == OUTSIDE ? "outside" : "m" + client) + " to " + name;
  }
}
