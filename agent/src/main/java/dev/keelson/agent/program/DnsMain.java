package dev.keelson.agent.program;

import dev.keelson.agent.network.dns.DnsProgram;

/** The entry point of the DNS process that an agent starts. */
public final class DnsMain {
  private DnsMain() {}

  public static void main(String[] args) {
    DnsProgram.run(DnsMain.class, args, SystemTime.CLOCK);
  }
}
