package dev.keelson.setup.packages;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.upgrade.PackageKind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;

/** A {@code .deb} or {@code .tar.gz} of Keelson that was read to its end. Only its content counts, not its name. */
public record PackageFile(Path file, PackageKind kind, String version, String arch, SharedFile content) {
  private static final String DEB_MAGIC = "!<arch>\n";
  private static final String GZIP_MAGIC = "\037\213";
  private static final Pattern DIRECTORY = Pattern.compile("keelson_([^_]+)_([a-z0-9]+)/");

  /** Throws a {@link UserError} if the file is unreadable, damaged, or not a package of Keelson. */
  public static PackageFile read(Path file) {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UserError(file + (Files.notExists(file) ? " does not exist" : " is not a readable file")
          + "; give the path of Keelson's .deb or .tar.gz");
    }
    try (var in = new BufferedInputStream(Files.newInputStream(file))) {
      in.mark(DEB_MAGIC.length());
      var magic = new String(in.readNBytes(DEB_MAGIC.length()), ISO_8859_1);
      in.reset();
      if (!magic.equals(DEB_MAGIC) && !magic.startsWith(GZIP_MAGIC)) {
        throw notKeelson(file, "it is neither a .deb nor a .tar.gz");
      }
      return magic.equals(DEB_MAGIC) ? readDeb(file, in) : readArchive(file, in);
    } catch (IOException | IllegalArgumentException damaged) {
      throw new UserError(file + " is damaged (" + Causes.of(damaged) + "); download or build it again", damaged);
    }
  }

  private static PackageFile readDeb(Path file, InputStream in) throws IOException {
    var contents = new Contents();
    var members = new ArArchiveInputStream(in);
    boolean hasData = false;
    for (var member = members.getNextEntry(); member != null; member = members.getNextEntry()) {
      var name = member.getName();
      hasData |= name.startsWith("data.tar");
      if (name.endsWith(".tar.gz")) {
        contents.addCompressed(members);
      } else if (name.endsWith(".tar")) {
        contents.add(members);
      } else if (name.contains(".tar.")) {
        addThroughDpkg(file, name.startsWith("control") ? "--ctrl-tarfile" : "--fsys-tarfile", contents);
      }
    }
    if (!hasData) {
      throw new IOException("it ends before its files");
    }
    refuseStoreAlone(file, contents);
    if (!contents.field("Package").equals("keelson")) {
      throw notKeelson(file, "its name is \"" + contents.field("Package") + "\"");
    }
    if (!contents.home().equals("usr/lib/keelson/")) {
      throw notKeelson(file, "it lacks Keelson's libraries");
    }
    return checked(file, PackageKind.DEB, contents.field("Version"), contents.field("Architecture"), contents);
  }

  /** A package that was built again with dpkg's defaults is compressed with xz or zstd. */
  private static void addThroughDpkg(Path file, String part, Contents contents) throws IOException {
    Process dpkg;
    try {
      dpkg = new ProcessBuilder("dpkg-deb", part, file.toAbsolutePath().toString())
          .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    } catch (IOException absent) {
      throw new UserError(file + " has a compression that needs dpkg-deb; install dpkg on this machine", absent);
    }
    try (var tar = dpkg.getInputStream()) {
      contents.add(tar);
      if (dpkg.onExit().join().exitValue() != 0) {
        throw new IOException("dpkg-deb cannot decompress it");
      }
    }
  }

  private static PackageFile readArchive(Path file, InputStream in) throws IOException {
    var contents = new Contents();
    contents.addCompressed(in);
    refuseStoreAlone(file, contents);
    if (contents.jarVersion().isEmpty() || !contents.hasInstaller()) {
      throw notKeelson(file, "it lacks install.sh or Keelson's libraries");
    }
    var label = DIRECTORY.matcher(contents.home());
    return label.matches() ? checked(file, PackageKind.ARCHIVE, label.group(1), label.group(2), contents)
        : checked(file, PackageKind.ARCHIVE, contents.jarVersion(), contents.runtimeArch(), contents);
  }

  private static PackageFile checked(Path file, PackageKind kind, String version, String arch, Contents contents)
      throws IOException {
    if (!version.matches("\\d[\\w.+~:-]{0,99}") || !arch.matches("[a-z0-9]+")) {
      throw notKeelson(file, "it has no valid version and architecture");
    }
    if (!contents.runtimeArch().isEmpty() && !contents.runtimeArch().equals(arch)) {
      throw new UserError(file + " is labelled with the architecture " + arch + ", but its Java runtime is for "
          + contents.runtimeArch() + "; download or build it again");
    }
    return new PackageFile(file, kind, version, arch, SharedFile.of(file));
  }

  private static void refuseStoreAlone(Path file, Contents contents) {
    if (contents.isStoreAlone()) {
      throw new UserError(file + " is the package keelson-etcd, which has only the store and cannot run a Kubernetes"
          + " cluster; give keelson_VERSION_ARCH.deb or keelson_VERSION_ARCH.tar.gz");
    }
  }

  private static UserError notKeelson(Path file, String cause) {
    return new UserError(file + " is not a package of Keelson: " + cause + "; give keelson_VERSION_ARCH.deb or"
        + " keelson_VERSION_ARCH.tar.gz");
  }
}
