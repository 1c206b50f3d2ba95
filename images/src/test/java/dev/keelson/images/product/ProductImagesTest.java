package dev.keelson.images.product;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.images.archive.ArchiveReader;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.Target;
import dev.keelson.images.build.TestImages;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class ProductImagesTest {
  private static final Path PAUSE = Path.of("src/main/c/pause.c");

  @TempDir
  private Path directory;

  private Image read(Path archive, ImageName name) throws IOException {
    try (var in = Files.newInputStream(archive)) {
      return requireNonNull(ArchiveReader.read("archive", in, ScratchDirectory.at(directory.resolve("scratch")))
          .get(name));
    }
  }

  @Test
  void the_pause_image_is_reproducible_and_does_not_run_as_root() throws IOException {
    assumeTrue(HostPrograms.program("cc").isPresent(), "needs a C compiler");
    ProductImages.writePause(Target.HOST, PAUSE, directory.resolve("first.tar"));
    ProductImages.writePause(Target.HOST, PAUSE, directory.resolve("second.tar"));
    assertArrayEquals(
        Files.readAllBytes(directory.resolve("first.tar")), Files.readAllBytes(directory.resolve("second.tar")));
    var image = read(directory.resolve("first.tar"), PauseImage.NAME);
    var settings = Json.read(image.config().file()).path("config");
    assertEquals("65535:65535 [\"/pause\"]", settings.path("User").asText() + " " + settings.path("Entrypoint"));
    assertEquals(0755, requireNonNull(TestImages.files(image.layers()).get("pause")).mode());
  }

  @Test
  @Timeout(120)
  void pause_reaps_its_children_and_exits_at_sigterm() throws IOException, InterruptedException {
    assumeTrue(HostPrograms.program("cc").isPresent(), "needs a C compiler");
    var program = PauseImage.compile(Target.HOST, PAUSE, directory.resolve("pause"));
    assertEquals(List.of(), List.copyOf(HostPrograms.libraries(List.of(program))));
    // The shell leaves a child to the program that replaces it. The child exits once that has happened.
    var pause = new ProcessBuilder("sh", "-c",
        "(until [ /proc/$$/exe -ef $0 ]; do sleep 0.01; done) & echo $!; exec $0", program.toString()).start();
    try {
      var child = Path.of("/proc", pause.inputReader().readLine());
      while (Files.exists(child)) {
        Thread.sleep(10);
      }
      pause.destroy();
      assertEquals(0, pause.waitFor());
    } finally {
      pause.destroyForcibly();
    }
  }

  @Test
  void the_etcd_image_has_the_official_paths_and_only_the_files_of_the_store() throws IOException {
    assumeTrue(HostPrograms.program("busybox").isPresent(), "needs busybox");
    var tree = directory.resolve("tree");
    var kept = List.of("bin/etcd", "bin/etcdctl", "bin/etcdutl", "lib/java.sh", "lib/keelson-store-1.jar",
        "lib/protobuf-java-4.jar", "lib/grpc-protobuf-1.jar", "runtime/bin/java", "share/doc/NOTICES");
    var omitted = List.of("bin/keelson", "lib/train.sh", "lib/etcd.aot", "lib/keelson-agent-1.jar",
        "lib/protobuf-0.15.jar", "lib/native/librocksdbjni-linux-sparc.so", "share/images/pause.tar");
    for (var file : List.of(kept, omitted).stream().flatMap(List::stream).map(tree::resolve).toList()) {
      Files.createDirectories(file.getParent());
      assertTrue(Files.createFile(file).toFile().setExecutable(true));
    }
    ProductImages.writeEtcd(Target.HOST, tree, "1.0~rc1", directory.resolve("etcd.tar"));

    var image = read(directory.resolve("etcd.tar"), ImageName.of("keelson.dev/etcd:1.0-rc1"));
    var files = TestImages.files(image.layers());
    kept.forEach(file -> assertTrue(files.containsKey("usr/local/lib/keelson/" + file), file));
    omitted.forEach(file -> assertFalse(files.containsKey("usr/local/lib/keelson/" + file), file));
    assertEquals("/usr/local/lib/keelson/bin/etcdutl", requireNonNull(files.get("usr/local/bin/etcdutl")).content());
    assertEquals(01777, requireNonNull(files.get("var/lib/etcd/")).mode());
    var settings = Json.read(image.config().file()).path("config");
    assertEquals("[\"/usr/local/bin/etcd\"] {\"2379/tcp\":{},\"2380/tcp\":{}}",
        settings.path("Cmd") + " " + settings.path("ExposedPorts"));
  }

  @Test
  void the_etcd_image_for_tutorials_takes_only_the_server_parts_of_a_jdk_and_uses_the_v2_api() throws IOException {
    assumeTrue(HostPrograms.program("busybox").isPresent(), "needs busybox");
    var kept = List.of("bin/java", "release", "conf/net.properties", "lib/modules", "lib/server/libjvm.so");
    var omitted = List.of("bin/javac", "jmods/java.base.jmod", "lib/src.zip", "lib/libawt_xawt.so");
    var tree = Stream.of("bin/etcd", "bin/etcdctl", "bin/etcdutl", "lib/native/none").map(file -> "tree/" + file);
    var jdk = Stream.concat(kept.stream(), omitted.stream()).map(file -> "jdk/" + file);
    for (var file : Stream.concat(tree, jdk).map(directory::resolve).toList()) {
      Files.createDirectories(file.getParent());
      assertTrue(Files.createFile(file).toFile().setExecutable(true));
    }
    var image = TutorialEtcdImage.build(
        directory.resolve("tree"), directory.resolve("jdk"), ScratchDirectory.at(directory.resolve("scratch")));

    var files = TestImages.files(image.layers());
    kept.forEach(file -> assertTrue(files.containsKey("usr/local/lib/keelson/runtime/" + file), file));
    omitted.forEach(file -> assertFalse(files.containsKey("usr/local/lib/keelson/runtime/" + file), file));
    var config = Json.read(image.config().file());
    assertEquals("ETCDCTL_API=2", config.at("/config/Env/1").asText());
    assertEquals(image.layers().size(), config.path("history").size());

    var apk = requireNonNull(files.get("usr/sbin/apk")).content();
    assertEquals(new HostPrograms.Outcome(0, "sh is already installed\n"),
        HostPrograms.run(List.of("sh", "-c", apk, "apk", "--no-cache", "add", "sh")));
    assertEquals(1, HostPrograms.run(List.of("sh", "-c", apk, "apk", "add", "sh", "no-such-program")).status());
    assertEquals(1, HostPrograms.run(List.of("sh", "-c", apk, "apk", "del", "sh")).status());
  }
}
