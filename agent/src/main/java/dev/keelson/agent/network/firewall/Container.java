package dev.keelson.agent.network.firewall;

/**
 * A named nftables set or map. Its elements change often, the chains that use it hardly ever.
 *
 * @param kind {@code set} or {@code map}
 * @param type the element type; ADDRESS stands for the address type of the table's family
 * @param filledByPackets whether the kernel itself adds elements, which a rewrite must keep
 */
public record Container(String kind, String type, boolean filledByPackets) {
  public static Container map(String type) {
    return new Container("map", type, false);
  }

  public static Container set(String type) {
    return new Container("set", type, false);
  }

  /** Returns a dynamic set: rules add its elements, and they expire after a timeout. */
  public static Container memory(String type) {
    return new Container("set", type + "; flags dynamic, timeout", true);
  }

  String definition(Family family) {
    return "{ type " + type.replace("ADDRESS", family.type()) + "; }";
  }
}
