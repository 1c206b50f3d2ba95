package dev.keelson.agent.pod.environment;

/**
 * A container cannot be created as its pod specifies. The message is shown with the reason CreateContainerConfigError.
 */
public final class ConfigFailure extends Exception {
  private static final long serialVersionUID = 1;

  public ConfigFailure(String message) {
    super(message);
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
