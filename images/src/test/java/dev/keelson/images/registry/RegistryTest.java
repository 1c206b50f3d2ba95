package dev.keelson.images.registry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.images.build.TestImages;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RegistryTest {
  private static final String NGINX = "/v2/library/nginx/manifests/latest?ns=";

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> probed = new CopyOnWriteArrayList<>();
  private volatile boolean isOnline;
  private RegistryStorage loaded;
  private Registry registry;
  private Image sample;
  private Image own;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    var scratch = ScratchDirectory.at(directory.resolve("scratch"));
    sample = TestImages.withText("sample", scratch);
    own = TestImages.withText("own", scratch);
    loaded = new RegistryStorage(directory.resolve("loaded"));
    var samples = new RegistryStorage(directory.resolve("samples"));
    samples.put("library/nginx", "latest", sample);
    samples.put("library/nginx", "1.7.9", sample);
    registry = Registry.start(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), loaded.directory(),
        directory.resolve("samples"), host -> probed.add(host) && isOnline);
  }

  @AfterEach
  void stop() {
    client.close();
    registry.close();
  }

  private HttpResponse<byte[]> send(String method, String path) throws Exception {
    return client.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + registry.port() + path))
        .method(method, HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  /** The digest, or else the status. */
  private String resolve(String path) throws Exception {
    var response = send("HEAD", path);
    return response.headers().firstValue("Docker-Content-Digest").orElse(Integer.toString(response.statusCode()));
  }

  @Test
  void offline_a_sample_is_served_as_containerd_pulls_it() throws Exception {
    var head = send("HEAD", NGINX + "docker.io").headers();
    assertEquals(Optional.of(sample.manifest().digest()), head.firstValue("Docker-Content-Digest"));
    assertEquals(Optional.of(Blob.MANIFEST), head.firstValue("Content-Type"));
    assertEquals(sample.manifest().size(), head.firstValueAsLong("Content-Length").orElseThrow());
    for (var blob : sample.blobs()) {
      var kind = blob.equals(sample.manifest()) ? "manifests/" : "blobs/";
      assertArrayEquals(Files.readAllBytes(blob.file()),
          send("GET", "/v2/library/nginx/" + kind + blob.digest()).body());
    }
  }

  @Test
  void online_the_real_image_wins_over_a_sample_but_not_over_a_loaded_one() throws Exception {
    isOnline = true;
    assertEquals("404", resolve(NGINX + "docker.io"));
    assertEquals("404", resolve(NGINX + "docker.io"));
    assertEquals(List.of("registry-1.docker.io:443"), probed);

    loaded.put("docker.io/library/nginx", "latest", own);
    assertEquals(own.manifest().digest(), resolve(NGINX + "docker.io"));
  }

  @Test
  void a_private_registry_gets_only_what_was_loaded_under_its_name() throws Exception {
    loaded.put("r.test:5000/library/nginx", "latest", own);
    assertEquals(own.manifest().digest(), resolve(NGINX + "r.test%3A5000"));
    assertEquals("404", resolve(NGINX + "other.test"));
    assertEquals(List.of(), probed);
  }

  @Test
  void everything_else_is_refused() throws Exception {
    assertEquals(200, send("GET", "/v2/").statusCode());
    assertEquals(405, send("POST", "/v2/app/blobs/uploads/").statusCode());
    for (var path : List.of("/", "/v2/library/nginx/manifests/9", "/v2/a/blobs/sha256:00", NGINX + "..",
        "/v2/a/../library/nginx/manifests/latest", "/v2/a/manifests/" + sample.layers().getFirst().digest())) {
      assertEquals(404, send("GET", path).statusCode(), path);
    }
  }

  @Test
  void a_removed_tag_takes_only_its_own_blobs_along() throws IOException {
    loaded.put("a", "1", own);
    loaded.put("a", "2", own);
    loaded.put("b", "1", sample);
    loaded.remove("a", "1");
    assertEquals(own.layers().size(), loaded.image("a", "2").orElseThrow().layers().size());

    loaded.remove("a", "2");
    assertEquals(List.of("b:1"), loaded.names());
    assertEquals(sample.manifest().digest(), loaded.image("b", "1").orElseThrow().manifest().digest());
    for (var blob : List.of(own.manifest(), own.config(), own.layers().getLast())) {
      assertFalse(loaded.blob(blob.digest()).isPresent());
    }
  }

  @Test
  void online_a_sample_replaces_an_original_that_cannot_run() throws Exception {
    isOnline = true;
    assertEquals(sample.manifest().digest(), resolve("/v2/library/nginx/manifests/1.7.9?ns=docker.io"));
    assertEquals("404", resolve("/v2/library/nginx/manifests/1.7.9?ns=other.test"));
    var bootcamp = ImageName.of("gcr.io/google-samples/kubernetes-bootcamp:v1");
    assertTrue(UpstreamImages.isUnusable(bootcamp, "arm64"));
    assertFalse(UpstreamImages.isUnusable(bootcamp, "amd64"));
  }
}
