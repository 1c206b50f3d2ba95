package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the setting of a new cluster, old manifests apply, but operators and charts do not find their versions. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RemovedVersionsIT {
  private static final String DEPLOYMENTS = "/apis/extensions/v1beta1/namespaces/default/deployments/";
  private static final String MANIFEST = """
      apiVersion: extensions/v1beta1
      kind: Deployment
      metadata: {name: %s}
      spec:
        selector: {matchLabels: {app: a}}
        template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: i}]}}
      """;

  private final ApiProcess server = ApiProcess.start("--list-removed-versions=false");
  private final Curl curl = new Curl(server);

  @AfterAll
  void stop() {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/apis", "/openapi/v2", "/openapi/v3", "/apis/apiregistration.k8s.io/v1/apiservices"})
  void other_clients_do_not_find_them(String path) {
    var page = curl.master("GET", path, "");
    assertTrue(page.contains("apps") && page.endsWith("\n200"), path);
    for (var removed : List.of("extensions/v1beta1", "apps/v1beta", "policy/v1beta1", "v1beta1.extensions")) {
      assertFalse(page.contains("/" + removed) || page.contains('"' + removed), removed);
    }
  }

  /** kubectl sends the name under which it was run as its user agent. */
  @ParameterizedTest
  @ValueSource(strings = {"kubectl", "k"})
  void kubectl_applies_an_old_manifest(String name, @TempDir Path home) {
    var script = "exec -a \"$0\" kubectl --cache-dir=. apply -f -";
    var run = Command.run(List.of("bash", "-c", script, name), Map.of("KUBECONFIG", server.kubeconfig().toString()),
        home, MANIFEST.formatted(name));
    assertEquals(0, run.exit(), run.output());
    Curl.expect("200", "\"apiVersion\":\"extensions/v1beta1\"", curl.master("GET", DEPLOYMENTS + name, ""));
  }

  @Test
  void the_directory_of_manifests_applies_an_old_one() throws IOException {
    Files.writeString(Files.createDirectories(server.manifests()).resolve("old.yaml"), MANIFEST.formatted("file"));
    Await.until("the Deployment exists", Duration.ofMinutes(2), server::log,
        () -> curl.master("GET", DEPLOYMENTS + "file", "").endsWith("\n200"));
  }
}
