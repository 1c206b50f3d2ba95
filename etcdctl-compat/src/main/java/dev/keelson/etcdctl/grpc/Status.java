package dev.keelson.etcdctl.grpc;

/** How a call ended. */
public record Status(StatusCode code, String text) {
  static final Status OK = new Status(StatusCode.OK, "");

  public boolean isOk() {
    return code == StatusCode.OK;
  }

  /** Formats the status as grpc-go does. */
  @Override
  public String toString() {
    return "rpc error: code = " + code.goName() + " desc = " + text;
  }
}
