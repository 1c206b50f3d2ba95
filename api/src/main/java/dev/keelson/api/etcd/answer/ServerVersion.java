package dev.keelson.api.etcd.answer;

/** The etcd release whose behaviour this server has (kube-apiserver needs a semantic version ≥ 3.5.13). */
public final class ServerVersion {
  public static final String SERVER = "3.7.1";
  public static final String MINOR = "3.7";
  /** The version that releases before data format 3 report, and so the only downgrade target. */
  public static final String PREVIOUS_MINOR = "3.6";

  private ServerVersion() {}

  /** Returns the storage version, as {@code X.Y.0}. */
  public static String storage(boolean downgrading) {
    return (downgrading ? PREVIOUS_MINOR : MINOR) + ".0";
  }
}
