package dev.keelson.agent.runtime.cri;

import dev.keelson.base.GoRpcError;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/** A request to the container runtime failed: the runtime refused it with a message, or did not respond. */
public final class CriFailure extends Exception {
  private final Status.Code code;

  public CriFailure(StatusRuntimeException refused) {
    super(message(refused.getStatus()), refused);
    this.code = refused.getStatus().getCode();
  }

  private static String message(Status status) {
    var description = status.getDescription();
    return description == null ? status.getCode().toString() : description;
  }

  /** Returns the message for users. */
  public String text() {
    return String.valueOf(getMessage());
  }

  /** Returns the message with its gRPC code, as kubelet reports it for images and sandboxes: users search for it. */
  public String textWithCode() {
    return GoRpcError.text(code.name(), text());
  }

  public boolean isNotFound() {
    return code == Status.Code.NOT_FOUND;
  }

  public boolean isUnimplemented() {
    return code == Status.Code.UNIMPLEMENTED;
  }

  /** Whether the runtime could not be reached. */
  public boolean isUnavailable() {
    return code == Status.Code.UNAVAILABLE;
  }

  /** Whether the same request may succeed soon: the runtime is unreachable or busy. */
  public boolean isTransient() {
    return switch (code) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
      default -> false;
    };
  }
}
