package dev.keelson.localcluster.images;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.localcluster.images.ImageTarget.Mirror;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class ImageLoaderTest {
  private static final ImageName APP = ImageName.of("r.test/app:latest");

  private final List<String> lines = new ArrayList<>();
  private boolean isRunning;

  @TempDir
  private Path directory;
  private ImageTarget target;

  @BeforeEach
  void createTarget() {
    target = new ImageTarget(List.of(node("node1"), node("node2")), Mirror.BUILT_IN,
        new RegistryStorage(directory.resolve("loaded")));
  }

  private NodeImages node(String name) {
    return new NodeImages(name, directory.resolve(name), directory.resolve(name + "/images"), "log", () -> isRunning);
  }

  private Path archive(ImageName name, String text) throws IOException {
    try (var scratch = ScratchDirectory.temporary()) {
      var layer = new RootDirectory().text("/text", RootDirectory.FILE_MODE, text).toLayer(scratch);
      var file = directory.resolve(text + ".tar");
      ArchiveWriter.write(Map.of(name, new ImageSettings().build(List.of(layer), scratch)), file);
      return file;
    }
  }

  private ImageLoader loader() {
    return new ImageLoader(target, lines::add, lines::add);
  }

  private void load(Path... files) throws IOException, InterruptedException {
    loader().load(List.of(files).stream().map(Path::toString).toList(), InputStream.nullInputStream());
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private void assertNodesHaveOnly(Path archive) throws IOException {
    for (var node : target.nodes()) {
      assertEquals(List.of(node.archive(APP)), filesIn(node.directory()));
      assertEquals(-1, Files.mismatch(archive, node.archive(APP)));
    }
  }

  private static void assertRefused(String phrase, Executable action) {
    var message = requireNonNull(assertThrows(UserError.class, action).getMessage());
    assertTrue(message.contains(phrase), message);
  }

  @Test
  void a_changed_image_replaces_the_old_one_in_nodes_and_registry() throws Exception {
    load(archive(APP, "first"));
    var first = target.storage().manifest("r.test/app", "latest").orElseThrow();
    var second = archive(APP, "second");
    loader().load(List.of("-"), new ByteArrayInputStream(Files.readAllBytes(second)));

    assertNodesHaveOnly(second);
    assertFalse(Files.exists(first.file()));
    assertTrue(ImageList.of(target).contains("r.test/app:latest"));
    assertEquals("loaded r.test/app:latest; node1, node2 will import it at the next start", lines.getLast());
    assertSaved(second);
  }

  private void assertSaved(Path expected) throws IOException {
    try (var scratch = ScratchDirectory.temporary()) {
      ArchiveWriter.write(ImageSaver.collect(List.of(APP), Optional.of(target), scratch, lines::add),
          directory.resolve("saved.tar"));
      assertRefused("neither a loaded image nor a sample",
          () -> ImageSaver.collect(List.of(ImageName.of("other")), Optional.of(target), scratch, lines::add));
    }
    assertEquals(-1, Files.mismatch(expected, directory.resolve("saved.tar")));
  }

  @Test
  void nothing_changes_if_any_file_is_bad_or_any_node_cannot_take_it() throws Exception {
    var first = archive(APP, "first");
    var second = archive(APP, "second");
    load(first);
    var stored = filesIn(target.storage().directory());

    assertRefused("not an image archive", () -> load(second, Files.writeString(directory.resolve("text"), "text")));
    assertRefused("does not exist", () -> load(second, directory.resolve("absent")));
    assertRefused("is a directory", () -> load(second, directory));
    assertRefused("only once", () -> load(Path.of("-"), Path.of("-")));
    Files.createFile(directory.resolve("broken"));
    var broken = new ImageTarget(List.of(node("node1"), node("broken")), Mirror.BUILT_IN, target.storage());
    assertThrows(IOException.class, () -> new ImageLoader(broken, lines::add, lines::add)
        .load(List.of(second.toString()), InputStream.nullInputStream()));

    assertNodesHaveOnly(first);
    assertEquals(stored, filesIn(target.storage().directory()));
  }

  @Test
  void the_files_of_a_killed_load_are_deleted() throws Exception {
    Files.createFile(Files.createDirectories(node("node2").directory()).resolve(".loaded-other.tar"));
    load(archive(APP, "first"));
    assertNodesHaveOnly(directory.resolve("first.tar"));
  }

  @Test
  void a_removed_image_is_gone_from_nodes_and_registry() throws Exception {
    load(archive(APP, "first"));
    assertRefused("other:latest was not loaded", () -> loader().remove(List.of(APP, ImageName.of("other"))));
    assertNodesHaveOnly(directory.resolve("first.tar"));

    loader().remove(List.of(APP));
    assertEquals(List.of(), filesIn(node("node2").directory()));
    assertEquals(List.of(), target.storage().names());
  }

  @Test
  void a_machine_has_no_registry_for_the_tag_latest() throws Exception {
    target = ImageTarget.ofMachine(directory.resolve("agent"), directory.resolve("archives"));
    load(archive(APP, "first"));
    assertNodesHaveOnly(directory.resolve("first.tar"));
    assertTrue(lines.getLast().contains("imagePullPolicy: IfNotPresent"), lines::toString);
    assertSaved(directory.resolve("first.tar"));
  }

  @Test
  void only_the_agents_result_for_the_present_file_counts() throws Exception {
    var node = node("node1");
    load(archive(APP, "first"));
    report(node, Map.of());
    load(archive(APP, "second"));
    isRunning = true;
    assertRefused("node1 has not imported r.test/app:latest", () -> node.awaitImport(APP, Duration.ZERO));

    report(node, Map.of("error", "disk full"));
    assertRefused("(disk full)", () -> node.awaitImport(APP, Duration.ZERO));
    report(node, Map.of());
    assertTrue(node.awaitImport(APP, Duration.ZERO));
    assertEquals(List.of(APP), node.imported());
  }

  private static void report(NodeImages node, Map<String, String> more) throws IOException {
    var status = Files.readAttributes(node.archive(APP), "unix:size,ino,ctime");
    var report = Json.object();
    var entry = report.putObject("/var/lib/keelson-agent/images/" + node.archive(APP).getFileName())
        .put("stamp", status.get("size") + " " + status.get("ino") + " " + status.get("ctime"));
    entry.putArray("images").add(APP.toString());
    more.forEach(entry::put);
    Files.write(node.data().resolve("imported-images.json"), Json.bytes(report));
  }

  @Test
  void versions_are_listed_in_their_order() throws Exception {
    target = new ImageTarget(target.nodes(), Mirror.DOCKER_REGISTRY, target.storage());
    load(archive(ImageName.of("app:1.14"), "a"), archive(ImageName.of("app:1.9"), "b"), archive(APP, "c"));
    assertEquals(List.of("app:1.9", "app:1.14", "app:latest"), ImageList.of(target));
  }

  @Test
  void progress_is_reported_for_large_inputs() throws IOException {
    var endless = new InputStream() {
      @Override
      public int read() {
        return 0;
      }

      @Override
      public int read(byte[] buffer, int offset, int length) {
        return length;
      }
    };
    var progress = new ProgressInputStream(endless, "a.tar", 150L << 20, lines::add);
    var buffer = new byte[1 << 20];
    for (var i = 0; i < 150; i++) {
      assertEquals(buffer.length, progress.read(buffer));
    }
    assertEquals(List.of("reading a.tar: 64 of 150 MiB", "reading a.tar: 128 of 150 MiB"), lines);
  }
}
