package dev.keelson.agent.network.firewall;

/**
 * A named nftables set or map. Its elements change often, the chains that use it hardly ever.
 *
 * @param kind {@code set} or {@code map}
 * @param type the element type; ADDRESS stands for the address type of the table's family
 * @param filledByPackets whether the kernel itself adds elements, which a rewrite must keep
 */
public record NftSet(String kind, String type, boolean filledByPackets) {
  public static NftSet map(String type) {
    return new NftSet("map", type, false);
  }

  public static NftSet set(String type) {
    return new NftSet("set", type, false);
  }

  /** Returns a dynamic set: rules add its elements, and they expire after a timeout. */
  public static NftSet dynamicSet(String type) {
    return new NftSet("set", type + "; flags dynamic, timeout", true);
  }

  String definition(Family family) {
    return "{ type " + type.replace("ADDRESS", family.type()) + "; }";
  }
}
