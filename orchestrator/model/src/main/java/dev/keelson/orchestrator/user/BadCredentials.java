package dev.keelson.orchestrator.user;

/** Invalid credentials. The message is for logs and TokenReviews, never for the client. */
public final class BadCredentials extends RuntimeException {
  public BadCredentials(String why) {
    super(why, null, false, false);
  }

  /** Returns the message, which is never null. */
  public String why() {
    return String.valueOf(getMessage());
  }
}
