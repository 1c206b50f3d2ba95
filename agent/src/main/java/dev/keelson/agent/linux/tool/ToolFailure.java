package dev.keelson.agent.linux.tool;

import java.io.IOException;

/** A program could not be started, or returned an error; the message is the program's own. */
public final class ToolFailure extends IOException {
  public ToolFailure(String message) {
    super(message);
  }

  public ToolFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
