package dev.keelson.images.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.Layer;
import dev.keelson.images.build.Licences;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.build.Target;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Builds the store as a container image, with the paths and ports of etcd's official image. */
final class EtcdImage {
  private static final String HOME = "/usr/local/lib/keelson";

  /** The parts of a full JDK that a server does not use. The desktop libraries would pull in dozens of others. */
  private static final Pattern NOT_FOR_SERVERS = Pattern.compile("src\\.zip|ct\\.sym|classes_nocoops.*|lib("
      + "atk-wrapper|awt.*|fontmanager|freetype|javajpeg|jawt|jsound|lcms|mlib_image|splashscreen|j2pcsc|sctp)\\.so");

  private final Target target;
  private final Path tree;
  private final Path javaHome;
  private final ScratchDirectory scratch;

  /** {@code javaHome} is the runtime inside the installed {@code tree}, or a JDK. */
  EtcdImage(Target target, Path tree, Path javaHome, ScratchDirectory scratch) throws IOException {
    if (!Files.isExecutable(javaHome.resolve("bin/java"))) {
      throw new UserError(javaHome + " has no bin/java: build the etcd image from the tree of a package");
    }
    this.target = target;
    this.tree = tree.toRealPath();
    this.javaHome = javaHome.toRealPath();
    this.scratch = scratch;
  }

  static ImageSettings settings() {
    return new ImageSettings().cmd("/usr/local/bin/etcd").workdir("/var/lib/etcd").expose(2379).expose(2380)
        .label("org.opencontainers.image.title", "Keelson etcd");
  }

  Image build(String version) throws IOException {
    return settings().platform(target).label("org.opencontainers.image.version", version)
        .build(layers(true), scratch);
  }

  /** An image that is distributed needs the licence notices of the system's packages. */
  List<Layer> layers(boolean isDistributed) throws IOException {
    var runtime = runtime();
    var store = store();
    var binaries = Stream.concat(runtime.sources().stream(), store.sources().stream())
        .filter(file -> file.toString().endsWith(".so") || Files.isExecutable(file)).toList();
    return List.of(baseLayer(binaries, isDistributed), runtime.toLayer(scratch), store.toLayer(scratch));
  }

  private RootDirectory runtime() throws IOException {
    var root = new RootDirectory();
    if (javaHome.startsWith(tree)) {
      return root.copy(HOME + "/runtime", javaHome);
    }
    for (var part : List.of("bin/java", "conf", "lib", "release")) {
      try (var files = Files.walk(javaHome.resolve(part), FileVisitOption.FOLLOW_LINKS)) {
        for (var file : files.filter(Files::isRegularFile).toList()) {
          if (!NOT_FOR_SERVERS.matcher(file.getFileName().toString()).matches()) {
            root.copy(HOME + "/runtime/" + javaHome.relativize(file), file);
          }
        }
      }
    }
    return root;
  }

  /** Builds the base layer: a shell for the launchers, and the libraries that the binaries load. */
  private Layer baseLayer(List<Path> binaries, boolean isDistributed) throws IOException {
    var busybox = target.program("busybox").orElseThrow(
        () -> new UserError("the etcd image needs a shell: install the package busybox-static"));
    var libraries = target.libraries(binaries).stream()
        .filter(library -> !library.startsWith(tree) && !library.startsWith(javaHome)).toList();
    var root = RootDirectory.debian(target).busybox(busybox).copyInPlace(libraries)
        .directory("/var/etcd", RootDirectory.WRITABLE_BY_ALL).directory("/var/lib/etcd", RootDirectory.WRITABLE_BY_ALL)
        .text("/etc/nsswitch.conf", RootDirectory.FILE_MODE, "passwd: files\ngroup: files\nhosts: files dns\n")
        .text("/etc/passwd", RootDirectory.FILE_MODE, "root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n")
        .text("/etc/group", RootDirectory.FILE_MODE, "root:x:0:\nnogroup:x:65534:\n");
    // The launchers select this locale. Without it, Java refuses paths that are not ASCII.
    root.copyInPlace(Stream.of("/usr/lib/locale/C.utf8", "/usr/lib/locale/C.UTF-8")
        .filter(locale -> Files.isDirectory(target.file(locale))).map(Path::of).toList());
    if (isDistributed && !Licences.add(root, root.sources())) {
      System.err.println("warning: the etcd image has no licence notices for busybox and the system libraries, because"
          + " dpkg finds no package for them");
    }
    return root.toLayer(scratch);
  }

  private RootDirectory store() throws IOException {
    var root = new RootDirectory();
    for (var program : StoreFiles.PROGRAMS) {
      root.link("/usr/local/bin/" + program, HOME + "/bin/" + program);
    }
    try (var wrapper = requireNonNull(EtcdImage.class.getResourceAsStream("etcd"))) {
      root.text("/usr/local/bin/etcd", RootDirectory.EXECUTABLE_MODE, new String(wrapper.readAllBytes(), UTF_8));
    }
    for (var file : StoreFiles.in(tree, target.architecture())) {
      if (file.getFileName().toString().startsWith("netty-transport-native-epoll")) {
        unpackNatives(file, root);
      }
      copy(root, file);
    }
    for (var notices : Stream.of("LICENSE", "share/doc").map(tree::resolve).filter(Files::exists).toList()) {
      copy(root, notices);
    }
    return root;
  }

  /** Netty would unpack its library into /tmp, which is not writable in a container with a read-only root. */
  private void unpackNatives(Path jar, RootDirectory root) throws IOException {
    try (var zip = new ZipFile(jar.toFile())) {
      for (var entry : zip.stream().toList()) {
        var name = entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
        if (name.endsWith(".so") && StoreFiles.isFor(target.architecture(), name)) {
          try (var content = zip.getInputStream(entry)) {
            Files.copy(content, scratch.file(name));
          }
          root.copy(HOME + "/lib/native/" + name, scratch.file(name));
        }
      }
    }
  }

  private void copy(RootDirectory root, Path file) throws IOException {
    root.copy(HOME + "/" + tree.relativize(file), file);
  }
}
