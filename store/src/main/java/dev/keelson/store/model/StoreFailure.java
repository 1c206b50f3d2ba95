package dev.keelson.store.model;

/**
 * The store cannot continue: its disk is full or broken, or its data is inconsistent. The current command has had no
 * effect.
 *
 * <p>This is not a refusal: the command itself may be valid. The caller must stop applying; the command is still in the
 * log.
 */
public final class StoreFailure extends RuntimeException {
  private static final long serialVersionUID = 1;

  public StoreFailure(String message) {
    super(message);
  }

  public StoreFailure(String message, Throwable cause) {
    super(message, cause);
  }
}
