package dev.keelson.agent.csi;

import io.grpc.Status.Code;
import java.util.Optional;
import java.util.Set;

/** An operation on a driver's volume has failed. The message is shown in an event, so it has no secrets. */
public final class CsiFailure extends Exception {
  /** After these codes, the driver may have done the work, or may still be doing it. */
  private static final Set<Code> UNCERTAIN =
      Set.of(Code.CANCELLED, Code.DEADLINE_EXCEEDED, Code.UNAVAILABLE, Code.RESOURCE_EXHAUSTED, Code.ABORTED);

  /** Longer messages from a driver are truncated. */
  private static final int CHARS_MAX = 1_500;

  private final Code code;

  /** Creates a failure that did not come from a driver. */
  public CsiFailure(String message) {
    this(message, Code.OK);
  }

  CsiFailure(String message, Code code) {
    super(message.length() > CHARS_MAX ? message.substring(0, CHARS_MAX) + "..." : message);
    this.code = code;
  }

  /** Returns the gRPC status code, if a call to the driver has failed. */
  public Optional<Code> code() {
    return Optional.of(code).filter(found -> found != Code.OK);
  }

  /** Whether the operation is known to have ended without effect. */
  public boolean isFinal() {
    return !UNCERTAIN.contains(code);
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
