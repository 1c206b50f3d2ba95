package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;

/** Removes the addresses of load balancers, and the device that holds them. */
public final class BalancerRemoval {
  private BalancerRemoval() {}

  public static void remove(Tools tools) throws IOException, InterruptedException {
    var device = new BalancerDevice(tools);
    device.remove(device.addresses());
    device.delete();
  }
}
