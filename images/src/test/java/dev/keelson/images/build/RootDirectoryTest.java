package dev.keelson.images.build;

import static dev.keelson.images.build.RootDirectory.FILE_MODE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.images.build.TestImages.File;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RootDirectoryTest {
  @TempDir
  private Path directory;

  private Layer layer(RootDirectory root) throws IOException {
    return root.toLayer(ScratchDirectory.at(Files.createTempDirectory(directory, "scratch")));
  }

  private Map<String, File> files(RootDirectory root) throws IOException {
    return TestImages.files(List.of(layer(root).blob()));
  }

  @Test
  void the_digest_depends_neither_on_order_nor_on_times_and_umask() throws IOException {
    var file = Files.writeString(directory.resolve("file"), "content");
    var first = layer(new RootDirectory().copy("/a/file", file).text("/b", FILE_MODE, "b"));
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    var second = layer(new RootDirectory().text("/b", FILE_MODE, "b").copy("/a/file", file));
    assertEquals(first.blob().digest(), second.blob().digest());
    assertEquals(first.diffId(), second.diffId());
  }

  @Test
  void a_directory_is_copied_with_links_followed_and_readable_by_all() throws IOException {
    var source = Files.createDirectories(directory.resolve("source"));
    var name = "n".repeat(120);
    Files.setPosixFilePermissions(Files.writeString(source.resolve(name), "x"),
        PosixFilePermissions.fromString("rwx------"));
    Files.createSymbolicLink(source.resolve("link"), Files.writeString(directory.resolve("outside"), "y"));
    assertEquals(List.of(Map.entry("opt/", new File(0755, "")), Map.entry("opt/link", new File(0644, "y")),
        Map.entry("opt/" + name, new File(0755, "x"))),
        List.copyOf(files(new RootDirectory().copy("/opt", source)).entrySet()));
  }

  @Test
  void a_program_brings_its_libraries_below_usr() throws IOException {
    var files = files(RootDirectory.debian().program("/bin/bash", HostPrograms.program("bash").orElseThrow()));
    assertEquals(new File(0777, "usr/bin"), files.get("bin"));
    assertTrue(files.containsKey("usr/bin/bash"));
    assertTrue(files.keySet().stream().anyMatch(path -> path.matches("usr/lib.*/libc\\.so\\.6")));
    assertTrue(files.keySet().stream().anyMatch(path -> path.matches("usr/lib.*/ld[^/]*\\.so\\.\\d")));
    assertFalse(files.keySet().stream().anyMatch(path -> path.matches("(bin|lib|lib64)/.*")));
  }

  @Test
  void the_licences_of_copied_files_are_added() throws IOException {
    assumeTrue(HostPrograms.program("dpkg-query").isPresent(), "needs dpkg");
    var root = RootDirectory.debian().program("/bin/bash", HostPrograms.program("bash").orElseThrow());
    assertTrue(Licences.add(root, root.sources()));
    var packages = files(root).getOrDefault("usr/share/doc/packages.txt", new File(0, "")).content();
    assertTrue(packages.contains("bash ") && packages.contains("built from glibc "), packages);
    assertFalse(Licences.add(root, List.of(Files.writeString(directory.resolve("ours"), ""))));
  }
}
