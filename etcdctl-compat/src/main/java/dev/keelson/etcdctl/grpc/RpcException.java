package dev.keelson.etcdctl.grpc;

/** A call ended with a status other than OK. */
public final class RpcException extends Exception {
  private final transient Status status;
  private final boolean unprocessed;

  public RpcException(Status status) {
    this(status, false);
  }

  RpcException(Status status, boolean unprocessed) {
    super(status.toString(), null, false, false);
    this.status = status;
    this.unprocessed = unprocessed;
  }

  public RpcException(StatusCode code, String text) {
    this(new Status(code, text));
  }

  public Status status() {
    return status;
  }

  public StatusCode code() {
    return status.code();
  }

  /** Whether the server has certainly not processed the call, so that a retry is safe. */
  public boolean isUnprocessed() {
    return unprocessed;
  }
}
