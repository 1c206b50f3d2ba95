package dev.keelson.etcdctl.v2.flag;

/** The command line is invalid; the message is Go's. */
public final class FlagException extends Exception {
  FlagException(String text) {
    super(text, null, false, false);
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
