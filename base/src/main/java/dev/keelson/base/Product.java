package dev.keelson.base;

import java.util.regex.Pattern;

/** The main class, the version and the architecture of this build of Keelson. */
public final class Product {
  /** Identifies Keelson's processes by their command lines, also those of earlier releases. */
  public static final String MAIN_CLASS = "dev.keelson.dist.Main";

  /** Maven names each jar after the property {@code revision} of the root pom.xml, as the packages are named. */
  private static final Pattern JAR = Pattern.compile("/keelson-base-([^/]+)\\.jar!/");

  private Product() {}

  /** Returns a version such as {@code 1.2.3} or {@code 1.2.4~SNAPSHOT}; {@code unknown} outside a jar. */
  public static String version() {
    // A class from the AOT cache has no usable code source, so this uses the URL of the resource.
    return versionOf(String.valueOf(Product.class.getResource("Product.class")));
  }

  static String versionOf(String location) {
    var jar = JAR.matcher(location);
    return jar.find() ? packageVersion(jar.group(1)) : "unknown";
  }

  /**
   * Converts the version in a jar's name or a kubelet version to that of the packages. To dpkg and {@code keelson
   * upgrade}, a snapshot is older than its release with a tilde, but newer with a hyphen.
   */
  public static String packageVersion(String version) {
    return version.replaceFirst("-SNAPSHOT$", "~SNAPSHOT");
  }

  /** Returns the architecture as Go, Kubernetes and OCI images name it: {@code amd64}, {@code arm64}. */
  public static String architecture() {
    return architectureOf(System.getProperty("os.arch", ""));
  }

  static String architectureOf(String javaName) {
    return switch (javaName) {
      case "x86_64" -> "amd64";
      case "aarch64" -> "arm64";
      case "loongarch64" -> "loong64";
      case "x86", "i386" -> "386";
      default -> javaName;
    };
  }
}
