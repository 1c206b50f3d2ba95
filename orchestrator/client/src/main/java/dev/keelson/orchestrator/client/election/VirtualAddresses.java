package dev.keelson.orchestrator.client.election;

import dev.keelson.orchestrator.client.ApiClient;
import java.time.InstantSource;

/**
 * Lets servers take turns at holding an IP address. The agent has the code for network interfaces, and provides this as
 * a service, so that the control plane is compiled without it.
 */
public interface VirtualAddresses {
  /**
   * Checks that this machine can hold the address.
   *
   * @param own the machine's address in the same network
   * @throws dev.keelson.base.UserError with cause and remedy
   */
  void check(String address, String own);

  /**
   * Takes part in the election of the holder until the result is closed.
   *
   * @param client a client of this machine's API server, so that only a server that works can hold the address
   * @throws dev.keelson.base.UserError if the address is new to the cluster and another machine uses it
   */
  AutoCloseable share(String address, String own, ApiClient client, ServerHealth servers, InstantSource clock)
      throws InterruptedException;
}
