package dev.keelson.agent.runtime.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.ImageReport;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.client.files.SharedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedArchivesTest {
  private static final String APP = "r.test/app:1";

  private final Map<SharedFile, String> served = new HashMap<>();
  private final List<String> loaded = new CopyOnWriteArrayList<>();
  private final List<ImageReport> reports = new ArrayList<>();
  private final ImageStore store = new ImageStore() {
    @Override
    public List<String> load(Path archive) throws IOException {
      loaded.add(Files.readString(archive));
      if (loaded.getLast().equals("broken")) {
        throw new IOException("unexpected EOF");
      }
      return List.of(APP);
    }

    @Override
    public boolean contains(String image) {
      return true;
    }
  };
  private long reserve;
  private int generation;

  @TempDir
  private Path data;
  private ImageArchives archives;
  private SharedArchives shared;

  @BeforeEach
  void start() throws InterruptedException {
    archives = ImageArchives.start(
        Optional.empty(), data.resolve("own"), data.resolve("shared"), data.resolve("results"), store, _ -> { });
    archives.awaitImported();
    shared = new SharedArchives(data.resolve("shared"), "arm64",
        (file, _, _) -> served.getOrDefault(file, "").getBytes(UTF_8), archives, _ -> reserve, reports::add);
  }

  @AfterEach
  void stop() {
    archives.close();
  }

  private FileCatalog.Snapshot load(String architecture, String content) {
    var file = new SharedFile(Sha256.hex(content), content.length());
    served.put(file, content);
    generation++;
    return new FileCatalog.Snapshot("v" + generation,
        List.of(new FileCatalog.Entry(SharedImage.entryName(APP, architecture), file, generation)));
  }

  private void settle(FileCatalog.Snapshot catalog) throws Exception {
    assertEquals(Optional.empty(), shared.run(catalog));
  }

  @Test
  void an_image_is_imported_once_and_then_replaced_and_removed() throws Exception {
    var first = load("arm64", "first");
    settle(first);
    settle(first);
    assertEquals(List.of("v1 importing", "v1 done"), reports.stream().map(ImageReport::text).toList());
    stop();
    start();
    settle(first);
    settle(load("arm64", "second"));
    assertEquals(Set.of(APP), archives.images());

    settle(load("amd64", "foreign"));
    assertEquals(List.of("first", "second"), loaded);
    assertEquals(Set.of(), archives.images());
    assertEquals(0, requireNonNull(data.resolve("shared").toFile().list()).length);
  }

  @Test
  void a_failed_import_is_reported() throws Exception {
    settle(load("arm64", "broken"));
    assertTrue(reports.getLast().failures().getOrDefault(APP, "").endsWith("unexpected EOF"));
  }

  @Test
  void an_image_that_would_cause_evictions_waits_for_space() throws Exception {
    reserve = 1L << 60;
    var catalog = load("arm64", "large");
    assertTrue(shared.run(catalog).isPresent());
    assertTrue(reports.getLast().failures().getOrDefault(APP, "").startsWith("not enough space"));
    assertEquals(List.of(), loaded);

    reserve = 0;
    settle(catalog);
    assertEquals("v1 done", reports.getLast().text());
    assertEquals(List.of("large"), loaded);
  }
}
