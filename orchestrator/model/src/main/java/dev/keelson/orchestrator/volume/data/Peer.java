package dev.keelson.orchestrator.volume.data;

/** The agent that receives a volume, and the token that authorizes the stream to it. */
public record Peer(String node, String address, int port, String token) {
  public static final Peer NONE = new Peer("", "", 0, "");

  @Override
  public String toString() {
    return node;
  }
}
