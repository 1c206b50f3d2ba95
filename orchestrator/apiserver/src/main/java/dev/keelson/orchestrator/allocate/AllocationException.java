package dev.keelson.orchestrator.allocate;

/** An address or port is not available; the message is kube-apiserver's. */
final class AllocationException extends Exception {
  AllocationException(String message) {
    super(message, null, false, false);
  }

  /** Returns the message, which is never null. */
  String text() {
    return String.valueOf(getMessage());
  }
}
