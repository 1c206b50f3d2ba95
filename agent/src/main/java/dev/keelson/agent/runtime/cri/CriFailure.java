package dev.keelson.agent.runtime.cri;

import dev.keelson.gotext.GoRpcError;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

/**
 * A request to the container runtime failed: either the runtime refused it, with its own message, or it did not
 * respond.
 */
public final class CriFailure extends Exception {
  private static final long serialVersionUID = 1;

  private final Status.Code code;

  CriFailure(StatusRuntimeException refused) {
    super(words(refused.getStatus()), refused);
    this.code = refused.getStatus().getCode();
  }

  private static String words(Status status) {
    var description = status.getDescription();
    return description == null ? status.getCode().toString() : description;
  }

  /** The message for users. */
  public String text() {
    return String.valueOf(getMessage());
  }

  /** The same with its code, as kubelet tells it of images and sandboxes: people look for it. */
  public String textWithCode() {
    return GoRpcError.text(code.name(), text());
  }

  public boolean isNotFound() {
    return code == Status.Code.NOT_FOUND;
  }

  public boolean isUnimplemented() {
    return code == Status.Code.UNIMPLEMENTED;
  }

  /** Whether the same may be answered otherwise soon: the runtime is not there, or busy. */
  public boolean isTransient() {
    return switch (code) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
      default -> false;
    };
  }
}
