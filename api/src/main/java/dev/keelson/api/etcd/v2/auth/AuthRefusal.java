package dev.keelson.api.etcd.v2.auth;

/** An error of {@code /v2/auth}. */
final class AuthRefusal extends RuntimeException {
  private final int status;

  AuthRefusal(int status, String message) {
    super(message, null, false, false);
    this.status = status;
  }

  int status() {
    return status;
  }

  String text() {
    return String.valueOf(getMessage());
  }
}
