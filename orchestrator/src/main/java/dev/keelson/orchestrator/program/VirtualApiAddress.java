package dev.keelson.orchestrator.program;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.election.ServerHealth;
import dev.keelson.orchestrator.client.election.VirtualAddresses;
import dev.keelson.orchestrator.program.controllers.ControllerFlags;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ServiceLoader;

/** Checks {@code --api-virtual-address}, and competes with the other servers for holding it. */
final class VirtualApiAddress {
  private final String address;
  private final String own;
  private final VirtualAddresses addresses = ServiceLoader.load(VirtualAddresses.class).findFirst().orElseThrow();

  private VirtualApiAddress(String address, String own) {
    this.address = address;
    this.own = own;
  }

  /** Throws a UserError unless this server could hold the address. */
  static VirtualApiAddress checked(InetAddress wanted, ApiFlags flags, ControllerFlags controllers) {
    var address = IpSyntax.text(wanted);
    var flag = "--api-virtual-address=" + address;
    if (controllers.isInBalancerPool(address)) {
      throw new UserError(flag + " is in --load-balancer-pool: choose an address outside of the pool");
    }
    if (!new InetSocketAddress(flags.bindAddress, 0).getAddress().isAnyLocalAddress()) {
      throw new UserError(flag + " needs a server that listens on all addresses: remove --bind-address");
    }
    var checked = new VirtualApiAddress(address, flags.reachableAddress());
    checked.addresses.check(address, checked.own);
    return checked;
  }

  /** Takes part in the election of the address's holder until the result is closed. */
  AutoCloseable joinElection(ApiServer server, ServerHealth servers) throws InterruptedException {
    return addresses.share(address, own, server.client(User.SERVER), servers, SystemTime.CLOCK);
  }
}
