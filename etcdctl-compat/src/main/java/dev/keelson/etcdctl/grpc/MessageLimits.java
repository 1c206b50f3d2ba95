package dev.keelson.etcdctl.grpc;

/** The largest messages that a client sends and accepts. */
public record MessageLimits(int sendBytes, int receiveBytes) {
  public static final MessageLimits NONE = new MessageLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);
}
