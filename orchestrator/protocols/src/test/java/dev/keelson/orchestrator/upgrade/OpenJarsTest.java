package dev.keelson.orchestrator.upgrade;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OpenJarsTest {
  @Test
  void a_resource_can_be_read_for_the_first_time_after_its_jar_was_deleted(@TempDir Path directory) throws IOException {
    var jar = directory.resolve("a-1.0.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(jar), new Manifest())) {
      out.putNextEntry(new JarEntry("page"));
      out.write(7);
    }
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      OpenJars.keep(loader);
      Files.delete(jar);
      assertEquals(7, requireNonNull(loader.getResourceAsStream("page")).read());
    }
  }
}
