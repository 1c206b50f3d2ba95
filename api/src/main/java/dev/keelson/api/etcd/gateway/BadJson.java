package dev.keelson.api.etcd.gateway;

/** The body is not a valid request; the message is that of Go's decoder. */
final class BadJson extends Exception {
  BadJson(String reason) {
    super(reason, null, false, false);
  }

  String reason() {
    return String.valueOf(getMessage());
  }
}
