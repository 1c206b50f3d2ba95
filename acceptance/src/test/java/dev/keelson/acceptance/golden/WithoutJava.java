package dev.keelson.acceptance.golden;

import static java.util.Objects.requireNonNull;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Our etcdctl with all that it has for commands that need no Java, and nothing else: others fail. */
final class WithoutJava {
  private WithoutJava() {}

  /** Copies it into a directory; the program to start. */
  static Path copy(Path home) throws IOException {
    var etcdctl = Program.etcdctlUnderTest();
    var product = requireNonNull(etcdctl.getParent()).resolveSibling("lib").resolve("native");
    var copies = Files.createDirectories(home.resolve("without-java/lib/native"));
    try (var files = Files.newDirectoryStream(product, "etcdctl-quick-*")) {
      for (var file : files) {
        Files.copy(file, copies.resolve(file.getFileName()));
      }
    }
    return Files.copy(etcdctl, Files.createDirectories(home.resolve("without-java/bin")).resolve("etcdctl"));
  }
}
