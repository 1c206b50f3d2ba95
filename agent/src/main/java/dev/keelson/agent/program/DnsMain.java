package dev.keelson.agent.program;

import dev.keelson.agent.network.dns.DnsProgram;
import dev.keelson.serving.memory.Footprint;

/** The entry point of the DNS process that an agent starts. */
public final class DnsMain {
  private DnsMain() {}

  public static void main(String[] args) {
    Footprint.limit(Footprint.Profile.CLIENT);
    DnsProgram.run(DnsMain.class, args, ForwardClock.SYSTEM);
  }
}
