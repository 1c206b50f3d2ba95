package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Points clients to the holder of the addresses that this node has given up. That holder may never have noticed a
 * second one, and would announce them again only much later.
 */
record HandBack(BalancerDevice.Nic card, Tools tools, Announcement.FrameSender wire) {
  private static final Logger LOG = LoggerFactory.getLogger(HandBack.class);

  /** @param known returns the MAC address that holds an address, if this node has probed it */
  void announce(List<String> addresses, Function<String, Optional<String>> known) throws InterruptedException {
    try {
      var holders = new HashMap<InetAddress, String>();
      for (var family : Family.values()) {
        var unknown = addresses.stream().filter(each -> Family.of(each) == family && known.apply(each).isEmpty())
            .map(InetAddress::ofLiteral).toList();
        new AddressQuery(card, tools).resolve(unknown, unknown.size()).ifPresent(holders::putAll);
      }
      for (var address : addresses) {
        var holder = known.apply(address).or(() -> Optional.ofNullable(holders.get(InetAddress.ofLiteral(address))));
        if (holder.isPresent()) {
          wire.send(card.device(), Announcement.onBehalf(holder.get(), address, card.address()));
        }
      }
    } catch (IOException failed) {
      LOG.debug("Failed to announce the holders of load balancer IPs {}: {}", addresses, failed.getMessage());
    }
  }
}
