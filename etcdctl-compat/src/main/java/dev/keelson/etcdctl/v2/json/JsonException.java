package dev.keelson.etcdctl.v2.json;

/** Invalid JSON; the message is Go's. */
public final class JsonException extends Exception {
  JsonException(String text) {
    super(text, null, false, false);
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
