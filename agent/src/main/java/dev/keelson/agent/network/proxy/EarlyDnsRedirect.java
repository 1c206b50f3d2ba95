package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Redirects port 53 to the node's DNS server after a boot, while no API server has answered and the proxy cannot write
 * its rules. {@link ReservedTraffic} replaces the table.
 */
public final class EarlyDnsRedirect {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyDnsRedirect.class);

  private EarlyDnsRedirect() {}

  /** Changes nothing if the table exists: "create" then fails, and with it the transaction. */
  public static void write(Tools tools, InetSocketAddress server) throws InterruptedException {
    var address = server.getAddress().getHostAddress();
    var script = """
        create table %1$s keelson-reserved
        add chain %1$s keelson-reserved prerouting { type nat hook prerouting priority -120; }
        add chain %1$s keelson-reserved output { type nat hook output priority -120; }
        add rule %1$s keelson-reserved prerouting %1$s daddr %2$s meta l4proto { tcp, udp } th dport 53 dnat to %3$s
        add rule %1$s keelson-reserved output %1$s daddr %2$s meta l4proto { tcp, udp } th dport 53 dnat to %3$s
        """.formatted(Family.of(address).ip(), address, new ProxyEndpoint(address, server.getPort(), true));
    try {
      tools.runWithInput(script, "nft", "-f", "-");
    } catch (ToolFailure refused) {
      LOG.debug("DNS is not redirected before the proxy starts: {}", refused.getMessage());
    }
  }
}
