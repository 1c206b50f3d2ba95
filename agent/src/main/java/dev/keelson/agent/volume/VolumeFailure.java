package dev.keelson.agent.volume;

import java.nio.file.FileSystemException;

/** A volume is not available, or not yet: the pod waits, and the message is shown in an event. */
public final class VolumeFailure extends Exception {
  private static final long serialVersionUID = 1;

  /** A cause may quote a path of any length, and is written to events and to the pod's status. */
  private static final int CAUSE_CHARS_MAX = 800;

  private VolumeFailure(String message) {
    super(message);
  }

  /** Of a volume of a pod, by its name there. */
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

  /** The event's reason. */
  public String reason() {
    return "FailedMount";
  }

  /** The event's message; never null, other than a Throwable's. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
