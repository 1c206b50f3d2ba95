package dev.keelson.agent.pod.environment;

/** A container cannot be created as its pod specifies. The status shows it as CreateContainerConfigError. */
public final class ConfigFailure extends Exception {
  public ConfigFailure(String message) {
    super(message);
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
