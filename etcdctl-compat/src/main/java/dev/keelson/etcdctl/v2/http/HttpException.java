package dev.keelson.etcdctl.v2.http;

/** The request got no response; the message has the wording of the original etcdctl. */
public final class HttpException extends Exception {
  /** The cause of the failure. */
  public enum Kind {
    /** The connection failed or broke, so another endpoint can be used. */
    CONNECTION,
    /** The command's total timeout has expired. */
    DEADLINE,
    /** Anything else. */
    OTHER
  }

  private final Kind kind;
  private final boolean unsent;

  HttpException(String text) {
    this(Kind.OTHER, text);
  }

  public HttpException(Kind kind, String text) {
    this(kind, text, false);
  }

  private HttpException(Kind kind, String text, boolean unsent) {
    super(text, null, false, false);
    this.kind = kind;
    this.unsent = unsent;
  }

  /** Returns a copy that marks the request as unsent. */
  HttpException beforeSending() {
    return new HttpException(kind, text(), true);
  }

  /** Whether it is certain that no server has seen the request. */
  public boolean isUnsent() {
    return unsent;
  }

  public Kind kind() {
    return kind;
  }

  public String text() {
    return String.valueOf(getMessage());
  }
}
