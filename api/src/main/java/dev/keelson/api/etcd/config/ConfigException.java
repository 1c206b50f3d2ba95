package dev.keelson.api.etcd.config;

/** The configuration is invalid. The message is one sentence for the operator: what is wrong, and what to do. */
public final class ConfigException extends Exception {
  /** The exit code of Go's flag package for a command line that cannot be parsed. */
  public static final int BAD_COMMAND_LINE = 2;

  /** etcd's exit code for invalid values. */
  public static final int BAD_VALUES = 1;

  private final int exitCode;

  ConfigException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  public ConfigException(String message) {
    this(BAD_VALUES, message);
  }

  public int exitCode() {
    return exitCode;
  }
}
