package dev.keelson.acceptance.install;

import dev.keelson.acceptance.cluster.OutOfTime;
import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The packages of the product under test, in dist/target/packages. All test JVMs share one build of them. */
public final class Packages {
  /** Of {@link #writeEarlierDeb}. */
  static final String EARLIER_VERSION = "0.0.9";

  static final String HOST = System.getProperty("os.arch").replace("aarch64", "arm64");

  private static final int LIMIT_MINUTES = 10;
  private static final Path PRODUCT = Program.keelson().toAbsolutePath().resolve("../..").normalize();
  private static final Path DIRECTORY = PRODUCT.resolveSibling("packages");
  private static final Path DIST = PRODUCT.resolve("../..").normalize();

  private Packages() {}

  static String version() {
    return String.valueOf(deb().getFileName()).split("_", -1)[1];
  }

  /** The version as the images have it, because a tag cannot contain a tilde. */
  static String imageTag() {
    return version().replace('~', '-');
  }

  public static Path deb() {
    return deb(HOST);
  }

  static Path deb(String architecture) {
    return file("keelson", architecture, ".deb");
  }

  /** Has one directory, named as the file without {@code .tar.gz}, with {@code install.sh} in it. */
  public static Path tar() {
    return tar(HOST);
  }

  static Path tar(String architecture) {
    return file("keelson", architecture, ".tar.gz");
  }

  static Path storeDeb(String architecture) {
    return file("keelson-etcd", architecture, ".deb");
  }

  static Path storeTar(String architecture) {
    return file("keelson-etcd", architecture, ".tar.gz");
  }

  static Path billOfMaterials() {
    return file("keelson", HOST, ".cdx.json");
  }

  public static Path etcdImage() {
    return etcdImage(HOST);
  }

  static Path etcdImage(String architecture) {
    return file("keelson-etcd", architecture, ".oci.tar");
  }

  /** Writes a .deb with the same programs and a lower version, to upgrade from. Returns the name of the file. */
  static String writeEarlierDeb(Path directory) {
    var name = "earlier.deb";
    new Shell("this machine", List.of(), Map.of(), Duration.ofMinutes(LIMIT_MINUTES)).succeeds("""
        deb='%s' version=%s; cd '%s'
        dpkg-deb --raw-extract "$deb" earlier
        mv earlier/usr/lib/keelson/lib/keelson-base-{*,$version}.jar
        sed -i "s/^Version: .*/Version: $version/" earlier/DEBIAN/control
        rm earlier/DEBIAN/md5sums
        dpkg-deb -Znone --build earlier %s
        rm -r earlier
        """.formatted(deb(), EARLIER_VERSION, directory, name));
    return name;
  }

  /** AOT caches for the packages' runtime, trained once on this machine. */
  static synchronized Path caches() {
    var caches = PRODUCT.resolveSibling("package-caches").resolve("caches");
    new Shell("this machine", List.of(), Map.of(), Duration.ofMinutes(2 * LIMIT_MINUTES))
        .succeeds("'%s/package-caches.sh' '%s' '%s'".formatted(Site.SCRIPTS, tar(), caches));
    return caches;
  }

  private static synchronized Path file(String name, String architecture, String ending) {
    var pattern = name + "_*_" + architecture + ending;
    try (var lock = FileChannel.open(PRODUCT.resolveSibling("packages.lock"), StandardOpenOption.CREATE,
        StandardOpenOption.WRITE); var _ = lock.lock()) {
      var built = PRODUCT.resolveSibling("packages-" + architecture + ".inputs");
      var inputs = inputs();
      if (!Files.exists(built) || !Files.readString(built).equals(inputs) || find(pattern).isEmpty()) {
        build(architecture);
        Files.writeString(built, inputs);
      }
      return find(pattern).getFirst();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException hurried) {
      throw new IllegalStateException("interrupted while building the packages", hurried);
    }
  }

  /** Changes whenever a file that goes into the packages does. */
  private static String inputs() throws IOException {
    var text = new StringBuilder();
    for (var directory : List.of(PRODUCT, DIST.resolve("scripts"), DIST.resolve("src/main"))) {
      try (var files = Files.walk(directory)) {
        for (var file : files.filter(Packages::isInput).sorted().toList()) {
          text.append(file).append(' ').append(Files.size(file)).append(' ').append(Files.getLastModifiedTime(file))
              .append('\n');
        }
      }
    }
    return text.toString();
  }

  private static boolean isInput(Path file) {
    return Files.isRegularFile(file) && !file.getFileName().toString().contains(".aot");
  }

  private static List<Path> find(String pattern) throws IOException {
    var matcher = DIRECTORY.getFileSystem().getPathMatcher("glob:**/" + pattern);
    try (var files = Files.list(Files.createDirectories(DIRECTORY))) {
      return files.filter(matcher::matches).toList();
    }
  }

  private static void build(String architecture) throws IOException, InterruptedException {
    var log = PRODUCT.resolveSibling("packages.log");
    var builder = new ProcessBuilder(DIST.resolve("scripts/package.sh").toString(), PRODUCT.toString(),
        DIRECTORY.toString(), architecture).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("KEELSON_JAVA_HOME", System.getProperty("java.home"));
    var process = builder.start();
    if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
      process.destroy();
      throw new OutOfTime("the packages are not built after " + LIMIT_MINUTES + " minutes:\n" + Files.readString(log));
    }
    if (process.exitValue() != 0) {
      throw new IllegalStateException("building the packages failed:\n" + Files.readString(log));
    }
  }
}
