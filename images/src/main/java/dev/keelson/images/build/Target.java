package dev.keelson.images.build;

import dev.keelson.base.Product;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The system whose programs and libraries go into an image: this machine, or an unpacked Debian for arm64.
 *
 * @param emulator the command that runs its programs, or empty
 */
public record Target(String architecture, Path root, String compiler, List<String> emulator) {
  public static final Target HOST = new Target(Product.architecture(), Path.of("/"), "cc", List.of());

  public static Target arm64(Path root) {
    return new Target("arm64", root, "aarch64-linux-gnu-gcc", List.of("qemu-aarch64", "-L", root.toString()));
  }

  /** Maps an absolute path of the target to a path on this machine. */
  public Path file(String path) {
    return root.resolve(path.substring(1));
  }

  /** The reverse of {@link #file}. */
  String pathOf(Path file) {
    return "/" + root.relativize(file);
  }

  public Optional<Path> program(String name) {
    return emulator.isEmpty() ? HostPrograms.program(name) : Optional.of(file("/usr/bin/" + name));
  }

  HostPrograms.Outcome run(String... command) throws IOException {
    var words = new ArrayList<>(emulator);
    words.addAll(List.of(command));
    return HostPrograms.run(words);
  }

  /** Like {@link HostPrograms#libraries}, but returns paths inside the target. */
  public SortedSet<Path> libraries(Collection<Path> files) throws IOException {
    if (emulator.isEmpty()) {
      return HostPrograms.libraries(files);
    }
    var loader = "/lib/ld-linux-aarch64.so.1";
    var libraries = new TreeSet<>(List.of(Path.of(loader)));
    for (var binary : files) {
      // Like ldd, skip a static program, which the loader would execute instead of listing its libraries.
      if (run(file(loader).toString(), "--verify", binary.toString()).status() != 1) {
        libraries.addAll(HostPrograms.librariesIn(
            run("-E", "LD_TRACE_LOADED_OBJECTS=1", file(loader).toString(), binary.toString()).output()));
      }
    }
    libraries.remove(file(loader));
    return libraries;
  }
}
