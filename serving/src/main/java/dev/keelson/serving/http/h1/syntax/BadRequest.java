package dev.keelson.serving.http.h1.syntax;

/** The bytes are not a valid or acceptable request. Whatever follows them cannot be parsed. */
public final class BadRequest extends Exception {
  private final int status;

  /** {@code text} is for the client, after the status. */
  BadRequest(int status, String text) {
    super(text, null, false, false);
    this.status = status;
  }

  public static BadRequest malformed() {
    return new BadRequest(400, "Bad Request");
  }

  static BadRequest malformed(String what) {
    return new BadRequest(400, "Bad Request: " + what);
  }

  static BadRequest headTooLong() {
    return new BadRequest(431, "Request Header Fields Too Large");
  }

  public int status() {
    return status;
  }
}
