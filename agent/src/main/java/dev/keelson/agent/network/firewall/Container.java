package dev.keelson.agent.network.firewall;

/**
 * A named set or map. Its elements change often, the chains that use it hardly ever.
 *
 * @param kind how {@code nft} calls such a thing
 * @param type of its elements; ADDRESS stands for one of the table's family
 * @param filledByPackets whether the kernel itself adds elements, which a rewrite has to leave there
 */
public record Container(String kind, String type, boolean filledByPackets) {
  public static Container map(String type) {
    return new Container("map", type, false);
  }

  public static Container set(String type) {
    return new Container("set", type, false);
  }

  /** Packets add to it, and time removes. */
  public static Container memory(String type) {
    return new Container("set", type + "; flags dynamic, timeout", true);
  }

  String definition(Family family) {
    return "{ type " + type.replace("ADDRESS", family.type()) + "; }";
  }
}
