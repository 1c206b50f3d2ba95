package dev.keelson.agent.network.firewall;

/** The packet mark by which the rules of network policies recognise the self-test, whose addresses belong to no pod. */
public final class SelfTestMark {
  /** Avoids the bits of kube-proxy (0xc000) and of the CNI plugin for host ports (0x2000). */
  public static final String VALUE = "0x10c5";

  private SelfTestMark() {}
}
