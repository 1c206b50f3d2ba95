package dev.keelson.localcluster.plan;

/**
 * The command that the user typed, so that messages name what to type next.
 *
 * @param isCheckout whether it was {@code ./dev}
 * @param directoryFlag what further commands need to find the cluster, with a space before it; usually empty
 */
public record Caller(boolean isCheckout, String directoryFlag) {
  public String command(String name) {
    return isCheckout ? "./dev " + name : "keelson " + name + directoryFlag;
  }

  /** A setting as this user would give it. */
  public String setting(Setting setting, String value) {
    return setting.variable().filter(_ -> isCheckout).orElse("--" + setting.key()) + "="
        + (value.isEmpty() ? "''" : value);
  }
}
