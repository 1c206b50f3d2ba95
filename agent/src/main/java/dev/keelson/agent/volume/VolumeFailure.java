package dev.keelson.agent.volume;

import dev.keelson.agent.csi.CsiFailure;
import java.nio.file.FileSystemException;

/** A volume is not available, or not yet: the pod waits, and the message is shown in an event. */
public final class VolumeFailure extends Exception {
  /** A cause may quote a path of any length, and is written to events and to the pod's status. */
  private static final int CAUSE_CHARS_MAX = 800;

  /** The reason with which a pod fails instead of waiting. */
  public static final String OVER_LIMIT = "VolumeAttachmentLimitExceeded";

  private final String reason;

  private VolumeFailure(String message) {
    this("FailedMount", message);
  }

  private VolumeFailure(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  static VolumeFailure overLimit(String pod) {
    return new VolumeFailure(OVER_LIMIT, "Node has reached its volume attachment limit, rejecting pod " + pod);
  }

  /** Describes the failure of a volume, which is named as in its pod's spec. */
  static VolumeFailure of(String volume, Exception cause) {
    // The message of most exceptions about files is only a path; their class says what happened.
    boolean needsClass =
        cause.getMessage() == null || (cause instanceof FileSystemException file && file.getReason() == null);
    var why = needsClass ? cause.toString() : String.valueOf(cause.getMessage());
    if (why.length() > CAUSE_CHARS_MAX) {
      why = why.substring(0, CAUSE_CHARS_MAX / 2) + "..." + why.substring(why.length() - CAUSE_CHARS_MAX / 2);
    }
    return new VolumeFailure("MountVolume.SetUp failed for volume \"" + volume + "\" : " + why);
  }

  /** Wraps the failure of a CSI volume, whose message is already complete. */
  static VolumeFailure of(CsiFailure cause) {
    return new VolumeFailure(cause.text());
  }

  public String reason() {
    return reason;
  }

  /** Returns the event's message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
