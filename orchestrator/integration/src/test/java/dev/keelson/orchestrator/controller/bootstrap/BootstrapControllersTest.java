package dev.keelson.orchestrator.controller.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BootstrapControllersTest {
  private static final ObjectKey INFO = new ObjectKey("kube-public", "cluster-info");

  @TempDir
  private Path directory;

  private static void token(LiveApi api, String id, String expiration) {
    api.admin().create(ResourceTypes.SECRETS, "kube-system", Yaml.object("""
        metadata: {name: bootstrap-token-%s}
        type: bootstrap.kubernetes.io/token
        stringData: {token-id: %s, token-secret: "0123456789abcdef", usage-bootstrap-signing: "true", expiration: '%s'}
        """.formatted(id, id, expiration)));
  }

  @Test
  void what_anybody_may_read_is_signed_with_the_tokens_that_live_and_others_are_deleted() {
    try (var api = LiveApi.start(directory)) {
      api.admin().create(ResourceTypes.CONFIG_MAPS, "kube-public",
          Yaml.object("{metadata: {name: cluster-info}, data: {kubeconfig: hello}}"));
      token(api, "abcdef", "2099-01-01T00:00:00Z");
      token(api, "zzzzzz", "2020-01-01T00:00:00Z");
      api.run("bootstrap-signer", 1, ClusterInfoController::new);
      api.run("token-cleaner", 2, TokenCleanerController::new);

      var secrets = api.informers().of(ResourceTypes.SECRETS);
      var maps = api.informers().of(ResourceTypes.CONFIG_MAPS);
      var eventually = new Eventually(api, ResourceTypes.SECRETS, ResourceTypes.CONFIG_MAPS);
      eventually.that(() -> "the old one goes",
          () -> secrets.get(new ObjectKey("kube-system", "bootstrap-token-zzzzzz")).isEmpty());
      eventually.that(() -> "signed with the other",
          () -> maps.get(INFO).filter(map -> map.path("data").has("jws-kubeconfig-abcdef")).isPresent());
      var data = maps.get(INFO).orElseThrow().path("data");
      assertEquals(2, data.size());
      // Made with: openssl dgst -sha256 -hmac 0123456789abcdef
      assertEquals("eyJhbGciOiJIUzI1NiIsImtpZCI6ImFiY2RlZiJ9..MxsnbCjBaYzcbNIFa06F-wuF9LX26rhMlrL4zA1511s",
          data.path("jws-kubeconfig-abcdef").asText());
    }
  }
}
