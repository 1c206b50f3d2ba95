package dev.keelson.orchestrator.cache.entry;

/** The value of a key in the store is not an object. */
public final class UnreadableObjectException extends RuntimeException {
  UnreadableObjectException(String what, Throwable cause) {
    super("the stored object " + what + " cannot be read: " + cause.getMessage(), cause);
  }
}
