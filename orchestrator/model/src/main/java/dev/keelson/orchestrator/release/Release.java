package dev.keelson.orchestrator.release;

import java.util.Arrays;

/** A minor version of Kubernetes, as {@code --emulated-version} selects it. */
public enum Release {
  V1_32(32, 5),
  V1_33(33, 0),
  V1_34(34, 3),
  V1_35(35, 0),
  V1_36(36, 4);

  public static final Release LATEST = V1_36;

  private final int minor;
  private final int patch;

  Release(int minor, int patch) {
    this.minor = minor;
    this.patch = patch;
  }

  /**
   * Reads {@code 1.34}, or {@code kube=1.34} as Kubernetes' programs also accept it.
   *
   * @throws IllegalArgumentException for any other text
   */
  public static Release parse(String text) {
    var number = text.replaceFirst("^kube=", "");
    return Arrays.stream(values()).filter(release -> release.toString().equals(number)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "\"" + text + "\" is not a supported version of Kubernetes: use " + V1_32 + " to " + LATEST));
  }

  /** Whether the feature is on by default in this release. */
  public boolean has(Feature feature) {
    return atLeast(feature.since());
  }

  public boolean atLeast(Release other) {
    return minor >= other.minor;
  }

  public int minor() {
    return minor;
  }

  /** Returns a version such as {@code v1.36.4+keelson}. With a hyphen, Helm would take it for a pre-release. */
  public String gitVersion() {
    return "v" + this + "." + patch + "+keelson";
  }

  @Override
  public String toString() {
    return "1." + minor;
  }
}
