package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.NeighbourSocket;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out once, by ARP or NDP, which other machines hold some addresses. Blocks for up to a quarter of a second. */
record AddressQuery(BalancerDevice.Nic card, Tools tools) {
  private static final Wait FOR_REPLIES = Wait.atMost(Duration.ofMillis(60)).every(Duration.ofMillis(5));
  private static final int ATTEMPTS = 4;
  private static final int FRAMES_PER_POLL = 500;

  /**
   * Returns the MAC address for each IP address that got a reply; empty if no request could be built.
   *
   * @param addresses addresses of one family
   * @param enough the number of replies after which to stop waiting
   */
  Optional<Map<InetAddress, String>> resolve(List<InetAddress> addresses, int enough)
      throws IOException, InterruptedException {
    var requests = addresses.stream().flatMap(each -> Solicitation.of(card, each, Optional.empty()).stream()).toList();
    if (requests.isEmpty()) {
      return Optional.empty();
    }
    var holders = new HashMap<InetAddress, String>();
    var frames = Solicitation.replyFrames(Family.of(addresses.getFirst()));
    try (var socket = tools.runInNamespace(() -> NeighbourSocket.open(card.device(), frames))) {
      for (int attempt = 0; attempt < ATTEMPTS && holders.size() < enough; attempt++) {
        for (var request : requests) {
          socket.send(request);
        }
        var _ = FOR_REPLIES.until(() -> {
          Stream.generate(socket::receive).takeWhile(Optional::isPresent).limit(FRAMES_PER_POLL)
              .flatMap(frame -> frame.flatMap(Solicitation::parseReply).stream())
              .filter(reply -> !reply.card().equals(card.address()) && addresses.contains(reply.address()))
              .forEach(reply -> holders.put(reply.address(), reply.card()));
          return holders.size() >= enough;
        });
      }
    }
    return Optional.of(holders);
  }
}
