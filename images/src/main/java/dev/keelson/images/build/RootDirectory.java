package dev.keelson.images.build;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Sha256;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.oci.Tar;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.DigestOutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Collects the files of one layer. Paths are absolute, parent directories are created as needed, and a later entry
 * replaces an earlier one. Every user can read every file. The same files give the same digest, whatever their owners
 * and times. Not thread-safe.
 */
public final class RootDirectory {
  public static final int EXECUTABLE_MODE = 0755;
  public static final int FILE_MODE = 0644;
  public static final int WRITABLE_BY_ALL = 01777;

  private static final List<String> LINKED_TO_USR = List.of("bin", "sbin", "lib", "lib64");
  private static final int BUFFER_BYTES = 64 << 10;

  /** The result of "setcap cap_net_bind_service=ep": a struct vfs_cap_data of revision 2 with bit 10 permitted. */
  private static final String NET_BIND_SERVICE = "\1\0\0\2" + "\0\4\0\0" + "\0".repeat(12);

  private interface Entry {
    void writeTo(Tar tar, String path) throws IOException;
  }

  private final SortedMap<String, Entry> entries = new TreeMap<>();
  private final SortedSet<Path> sources = new TreeSet<>();
  private final Target system;

  public RootDirectory() {
    this(Target.HOST);
  }

  private RootDirectory(Target system) {
    this.system = system;
  }

  /** The directories of a Debian system, in which /bin and /lib are links into /usr. */
  public static RootDirectory debian() {
    return debian(Target.HOST);
  }

  /** Libraries and other files that are copied in place come from this system. */
  public static RootDirectory debian(Target system) {
    var root = new RootDirectory(system);
    List.of("/dev", "/etc", "/proc", "/root", "/run", "/sys").forEach(root::directory);
    LINKED_TO_USR.forEach(name -> root.directory("/usr/" + name).link("/" + name, "usr/" + name));
    return root.directory("/tmp", WRITABLE_BY_ALL).link("/var/run", "../run");
  }

  public RootDirectory directory(String path) {
    return directory(path, EXECUTABLE_MODE);
  }

  public RootDirectory directory(String path, int mode) {
    return add(path, (tar, name) -> tar.directory(name, mode));
  }

  public RootDirectory link(String path, String target) {
    return add(path, (tar, name) -> tar.link(name, target));
  }

  public RootDirectory text(String path, int mode, String content) {
    return bytes(path, mode, content.getBytes(UTF_8));
  }

  public RootDirectory bytes(String path, int mode, byte[] content) {
    return add(path, (tar, name) -> tar.file(name, mode, content));
  }

  /** Copies a file, or a directory with all that it contains. Links are followed. */
  public RootDirectory copy(String path, Path source) throws IOException {
    try (var files = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        var mode = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE) ? EXECUTABLE_MODE
            : FILE_MODE;
        add(Path.of(path).resolve(source.relativize(file)).toString(), (tar, name) -> tar.file(name, mode, file));
        sources.add(file);
      }
    }
    return this;
  }

  /** Copies a program and its shared libraries. */
  public RootDirectory program(String path, Path source) throws IOException {
    return copy(path, source).copyInPlace(system.libraries(List.of(source)));
  }

  /** Copies a program, without its libraries, that may listen on ports below 1024 whichever user runs it. */
  public RootDirectory programForLowPorts(String path, Path source) {
    sources.add(source);
    return add(path,
        (tar, name) -> tar.file(name, EXECUTABLE_MODE, source, Map.of("security.capability", NET_BIND_SERVICE)));
  }

  /** Copies files of the system to the paths that they have there. */
  public RootDirectory copyInPlace(Collection<Path> files) throws IOException {
    for (var file : files) {
      copy(file.toString(), system.file(file.toString()));
    }
    return this;
  }

  /** Adds busybox, and a link in /bin for each of its commands. */
  public RootDirectory busybox(Path busybox) throws IOException {
    var commands = system.run(busybox.toString(), "--list");
    if (commands.status() != 0) {
      throw new IOException(busybox + " --list failed: " + commands.output().strip());
    }
    commands.output().lines().forEach(name -> link("/bin/" + name, "busybox"));
    return program("/bin/busybox", busybox);
  }

  /** The files of this machine that were copied. */
  public List<Path> sources() {
    return List.copyOf(sources);
  }

  Target system() {
    return system;
  }

  private RootDirectory add(String path, Entry entry) {
    var name = path.substring(1);
    if (LINKED_TO_USR.stream().anyMatch(top -> path.startsWith("/" + top + "/"))) {
      name = "usr/" + name;
    }
    for (var slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
      entries.putIfAbsent(name.substring(0, slash), (tar, parent) -> tar.directory(parent, EXECUTABLE_MODE));
    }
    entries.put(name, entry);
    return this;
  }

  public Layer toLayer(ScratchDirectory scratch) throws IOException {
    var uncompressed = Sha256.newDigest();
    var blob = scratch.write(Blob.GZIP_LAYER, out -> {
      var gzip = new GZIPOutputStream(out, BUFFER_BYTES) {
        {
          def.setLevel(Deflater.BEST_SPEED); // the first start of a local cluster waits for its images
        }
      };
      try (var tar = new Tar(new DigestOutputStream(gzip, uncompressed))) {
        for (var entry : entries.entrySet()) {
          entry.getValue().writeTo(tar, entry.getKey());
        }
      }
    });
    return new Layer(blob, "sha256:" + Sha256.hex(uncompressed));
  }
}
