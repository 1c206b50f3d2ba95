package dev.keelson.etcdctl.terminal;

import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A log manager that does nothing. Protobuf creates loggers that users never need, and Java's default manager would
 * spend a fifth of a short command reading its configuration.
 */
public final class SilentLogs extends LogManager {
  @Override
  public void readConfiguration() {}

  @Override
  public boolean addLogger(Logger logger) {
    return true;
  }

  @Override
  public @Nullable Logger getLogger(String name) {
    return null;
  }

  @Override
  public void reset() {}
}
