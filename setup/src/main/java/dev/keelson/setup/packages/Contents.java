package dev.keelson.setup.packages;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Product;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Collects what identifies a package from its tar streams. What was not found is empty. */
final class Contents {
  private static final Pattern BASE_JAR = Pattern.compile("(|.*/)lib/keelson-base-([^/]+)\\.jar");
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int CONTROL_BYTES_MAX = 64 << 10;
  /** The length of an ELF header up to the end of the field e_machine. */
  private static final int ELF_HEADER_BYTES = 20;

  private String control = "";
  private String home = "";
  private String jarVersion = "";
  private String runtimeArch = "";
  private String installer = "";
  private final Set<String> launchers = new HashSet<>();

  void addCompressed(InputStream gzip) throws IOException {
    try {
      add(new GZIPInputStream(gzip, BUFFER_BYTES));
    } catch (EOFException truncated) {
      throw new IOException("it is truncated", truncated);
    }
  }

  /** Reads the stream to its end, where a compression has its checksum, and leaves it open. */
  void add(InputStream in) throws IOException {
    var tar = new TarArchiveInputStream(in);
    for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      var name = entry.getName().replaceFirst("^\\./", "");
      var jar = BASE_JAR.matcher(name);
      if (!entry.isCheckSumOK() || name.startsWith("/") || ("/" + name + "/").contains("/../")) {
        throw new IOException("it has an invalid tar header");
      } else if (name.equals("control")) {
        control = new String(tar.readNBytes(CONTROL_BYTES_MAX), UTF_8);
      } else if (name.matches("([^/]+/)?install\\.sh")) {
        installer = name;
      } else if (name.endsWith("runtime/bin/java")) {
        runtimeArch = architecture(HexFormat.of().formatHex(tar.readNBytes(ELF_HEADER_BYTES)));
      } else if (name.matches("([^/]+/)?bin/(etcd|keelson)")) {
        launchers.add(name);
      } else if (jar.matches()) {
        home = jar.group(1);
        jarVersion = Product.packageVersion(jar.group(2));
      }
      tar.transferTo(OutputStream.nullOutputStream());
    }
    in.transferTo(OutputStream.nullOutputStream());
  }

  private static String architecture(String header) {
    if (!header.startsWith("7f454c46")) {
      return "";
    }
    return header.endsWith("3e00") ? "amd64" : header.endsWith("b700") ? "arm64" : "another processor";
  }

  /** Returns a field of the Debian control file. */
  String field(String name) {
    return control.lines().filter(line -> line.startsWith(name + ":")).findFirst()
        .map(line -> line.substring(name.length() + 1).strip()).orElse("");
  }

  /** The directory that contains {@code lib}, with a slash at its end. */
  String home() {
    return home;
  }

  String jarVersion() {
    return jarVersion;
  }

  String runtimeArch() {
    return runtimeArch;
  }

  /** Whether this is the .deb or the archive keelson-etcd. */
  boolean isStoreAlone() {
    return field("Package").equals("keelson-etcd") || launchers.equals(Set.of(home + "bin/etcd"));
  }

  boolean hasInstaller() {
    return installer.equals(home + "install.sh");
  }
}
