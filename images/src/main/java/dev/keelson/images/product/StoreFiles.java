package dev.keelson.images.product;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the launchers and libraries of the store, for the etcd image and for the package keelson-etcd. */
public final class StoreFiles {
  static final List<String> PROGRAMS = List.of("etcd", "etcdctl", "etcdutl");

  /** The jars to leave out are listed, so that a new dependency makes the store larger instead of breaking it. */
  private static final Pattern NOT_FOR_THE_STORE = Pattern.compile("("
      + "keelson-(agent|apiserver|cel|client|commands|controllers|cri|images|localcluster|model|operations"
      + "|orchestrator|pki|protocols|scheduler|setup)"
      + "|cel|common|compiler|protobuf|runtime|v1alpha1|antlr4-runtime|auto-value-annotations|re2j|threeten-extra"
      + "|jffi|jnr-[a-z0-9]+|asm(-[a-z]+)?|dnsjava|commons-(codec|compress|io|lang3)"
      + "|aws-lightweight-client-java|jackson-dataformat-toml|java-diff-utils"
      + ")-[0-9].*\\.jar");

  private StoreFiles() {}

  /** Prints the files' paths below the tree, one on each line. Arguments: the tree, and the architecture. */
  public static void main(String[] args) throws IOException {
    var tree = Path.of(args[0]);
    in(tree, args[1]).forEach(file -> System.out.println(tree.relativize(file)));
  }

  /** Returns the files of {@code bin} and {@code lib} that the store needs. */
  static List<Path> in(Path tree, String architecture) throws IOException {
    try (var libraries = Files.list(tree.resolve("lib")); var natives = Files.list(tree.resolve("lib/native"))) {
      return Stream.of(
          PROGRAMS.stream().map(program -> tree.resolve("bin").resolve(program)),
          libraries.filter(file -> isNeeded(file.getFileName().toString())),
          natives.filter(file -> isFor(architecture, file.getFileName().toString())))
          .flatMap(files -> files).sorted().toList();
    }
  }

  static boolean isNeeded(String library) {
    return library.equals("java.sh") || (library.endsWith(".jar") && !NOT_FOR_THE_STORE.matcher(library).matches());
  }

  /** Libraries spell architectures in several ways; RocksDB's "linux64" is x86-64. */
  static boolean isFor(String architecture, String name) {
    return name.matches(switch (architecture) {
      case "amd64" -> ".*(x86_64|linux64).*";
      case "arm64" -> ".*aarch_?64.*";
      default -> ".*" + architecture + ".*";
    });
  }
}
