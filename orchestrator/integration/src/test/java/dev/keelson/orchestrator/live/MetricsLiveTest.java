package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The series that the usual dashboards and alerts read have true values. */
final class MetricsLiveTest {
  private static LiveApi api;
  private static Callers callers;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.startReachingLoopback(directory);
    callers = new Callers(api);
  }

  @AfterAll
  static void stop() {
    callers.close();
    api.close();
  }

  /** The sum of the series with this name whose labels contain all of the texts. */
  private static double sum(String name, String... labels) throws IOException, InterruptedException {
    try (var page = callers.ask("GET", "/metrics", "*/*", "text/plain", new byte[0]).body()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8).lines()
          .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
          .filter(line -> Stream.of(labels).allMatch(line::contains))
          .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1))).sum();
    }
  }

  @Test
  void the_wait_for_a_webhook_is_not_in_the_service_level_and_a_timeout_is_a_termination() throws Exception {
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      api.admin().create(new ResourceType("admissionregistration.k8s.io", "v1", "validatingwebhookconfigurations",
          "ValidatingWebhookConfiguration"), "", Yaml.object("""
          metadata: {name: silent}
          webhooks:
          - {name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], timeoutSeconds: 1,
            clientConfig: {url: 'https://127.0.0.1:PORT'},
            rules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [secrets]}]}
          """.replace("PORT", String.valueOf(silent.getLocalPort()))));
      var secrets = "/api/v1/namespaces/default/secrets";
      var secret = "{\"metadata\": {\"generateName\": \"s\"}}";
      var patience = new Patience();
      while (callers.status("admin system:masters", "POST", secrets, secret) != 500
          || sum("apiserver_request_total", "\"secrets\"", "\"500\"") == 0) {
        assertTrue(patience.lasts(), "the webhook is never called");
      }
      double whole = sum("apiserver_request_duration_seconds_sum", "\"secrets\"");
      assertTrue(whole - sum("apiserver_request_sli_duration_seconds_sum", "\"secrets\"") > 0.5);

      assertEquals(504, callers.status("admin system:masters", "POST", secrets + "?timeout=100ms", secret));
      while (sum("apiserver_request_terminations_total", "\"secrets\"", "\"504\"") != 1) {
        assertTrue(patience.lasts(), "the timeout is not counted");
      }
    }
  }

  @Test
  void an_unavailable_api_service_is_reported_and_counted_once() throws Exception {
    api.admin().create(new ResourceType("apiregistration.k8s.io", "v1", "apiservices", "APIService"), "", Yaml.object(
        "{metadata: {name: v1.gone.io}, spec: {group: gone.io, version: v1, groupPriorityMinimum: 1,"
            + " versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: gone}}}"));
    var patience = new Patience();
    while (sum("aggregator_unavailable_apiservice", "v1.gone.io") != 1) {
      assertTrue(patience.lasts(), "never checked");
    }
    assertEquals(1, sum("aggregator_unavailable_apiservice"));
    assertEquals(1, sum("aggregator_unavailable_apiservice_total", "v1.gone.io", "ServiceNotFound"));
  }

  @Test
  void clients_in_the_process_certificates_and_the_version_are_counted() throws Exception {
    assertThrows(Refusal.class, () -> api.admin().create(ResourceTypes.PODS, "default", Yaml.object("metadata: {}")));
    assertEquals(1, sum("rest_client_requests_total", "method=\"POST\"", "code=\"4"));
    assertTrue(sum("apiserver_client_certificate_expiration_seconds_count") >= 2);
    assertEquals(0, sum("apiserver_client_certificate_expiration_seconds_bucket", "le=\"604800"));
    assertEquals(1, sum("kubernetes_build_info", "git_version=\"v1.36."));
  }
}
