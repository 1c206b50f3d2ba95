package dev.keelson.localcluster.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.Json;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterImagesTest {
  private static final ImageName APP = ImageName.of("r.test/app:1");

  private final List<String> lines = new ArrayList<>();
  private final Map<String, byte[]> files = new HashMap<>();
  private final ConfigMap catalog = ConfigMap.empty();
  private boolean isFull;

  @TempDir
  private Path directory;

  /** A server without nodes, for files of one piece. */
  private final class Server implements Transport {
    @Override
    public Response send(Request request) {
      var path = request.target().replaceFirst("\\?.*", "");
      if (path.startsWith(FileClient.PATH)) {
        var content = files.computeIfAbsent(path, _ -> request.body());
        return new Response(isFull ? 503 : 200, request.method().equals("GET") ? content : "[]".getBytes(UTF_8));
      }
      if (!request.method().equals("GET")) {
        merge(request.body());
      }
      return new Response(200, catalog.tree());
    }

    private void merge(byte[] patch) {
      try {
        catalog.tree().withObjectProperty("data")
            .<ObjectNode>setAll(new ObjectMapper().readTree(patch).withObjectProperty("data")).removeNulls();
      } catch (IOException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }

    @Override
    public StreamingResponse open(Request request) {
      throw new AssertionError(request.target());
    }
  }

  private ClusterImages cluster() {
    return new ClusterImages(new Server(), directory.resolve("work"), Optional.empty(), lines::add, lines::add);
  }

  private void load(String... architectures) throws Exception {
    var archives = new ArrayList<String>();
    for (var architecture : architectures) {
      try (var scratch = ScratchDirectory.temporary()) {
        var config = Json.object().put("os", "linux").put("architecture", architecture);
        config.putObject("rootfs");
        var image = Image.of(scratch.write(Blob.CONFIG, Json.bytes(config)), List.of(), scratch);
        ArchiveWriter.write(Map.of(APP, image), directory.resolve(architecture));
        archives.add(directory.resolve(architecture).toString());
      }
    }
    cluster().load(archives, InputStream.nullInputStream());
  }

  private Set<String> entries() {
    return new FileCatalog(new RestClient(new Server())).read().keySet();
  }

  @Test
  void a_tag_has_an_image_for_each_architecture_until_it_is_removed() throws Exception {
    load("amd64", "arm64");
    load("arm64");
    assertEquals(Set.of("image/amd64/" + APP, "image/arm64/" + APP), entries());
    cluster().list();
    try (var scratch = ScratchDirectory.temporary()) {
      ArchiveWriter.write(cluster().fetch(List.of(APP), scratch), directory.resolve("saved"));
    }
    assertEquals(-1, Files.mismatch(directory.resolve(Product.architecture()), directory.resolve("saved")));

    assertThrows(UserError.class, () -> cluster().remove(List.of(APP, ImageName.of("other:1"))));
    cluster().remove(List.of(APP));
    assertEquals(Set.of(), entries());
    assertEquals(List.of("loaded " + APP, "note: amd64 nodes keep the earlier " + APP, "loaded " + APP, APP.toString(),
        "removed " + APP), lines);
  }

  @Test
  void nothing_is_published_unless_all_archives_are_usable_and_uploaded() {
    assertThrows(UserError.class, () -> load("amd64", "mips"));
    assertEquals(Set.of(), files.keySet());
    isFull = true;
    assertThrows(UserError.class, () -> load("amd64"));
    assertEquals(Set.of(), entries());
  }
}
