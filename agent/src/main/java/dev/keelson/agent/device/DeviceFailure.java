package dev.keelson.agent.device;

/** The devices of a pod could not be prepared, found or released. It is safe to try again. */
public final class DeviceFailure extends Exception {
  public DeviceFailure(String message) {
    super(message);
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
