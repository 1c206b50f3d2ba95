package dev.keelson.etcdctl.command;

/** The command line is invalid; the message is pflag's. */
public final class UsageException extends Exception {
  UsageException(String text) {
    super(text, null, false, false);
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
