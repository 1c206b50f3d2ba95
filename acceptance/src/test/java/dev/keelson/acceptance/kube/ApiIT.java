package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The API with the store in its process. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ApiIT implements ApiExpectations {
  private final ApiProcess server = ApiProcess.start();

  @AfterAll
  void stop() {
    server.close();
  }

  @Override
  public Curl curl() {
    return new Curl(server);
  }

  @Test
  void what_was_acknowledged_is_there_after_kill_9() {
    var curl = curl();
    for (int i = 0; i < 20; i++) {
      var json = "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"kept" + i + "\"}}";
      Curl.expect("201", "\"uid\"", curl.master("POST", MAPS, json));
    }
    server.killAndRestart();
    var list = curl.master("GET", MAPS, "");
    for (int i = 0; i < 20; i++) {
      assertTrue(list.contains("\"name\":\"kept" + i + "\""), list);
    }
    assertEquals(0, Command.run(List.of("curl", "-sSf", "--cacert", server.authority().toString(),
        server.url() + "/readyz"), Map.of(), Path.of("."), "").exit());
  }

  @Test
  void the_version_names_its_commit() {
    // Built from an archive, it has none.
    var known = Command.run(List.of("sh", "-c", "git rev-parse HEAD"), Map.of(), Path.of("."), "").exit() == 0;
    var version = curl().master("GET", "/version", "").replaceAll("\\s", "");
    assertTrue(version.matches(".*\"gitCommit\":\"" + (known ? "[0-9a-f]{40,64}" : "") + "\".*"), version);
  }

  @Test
  void a_removed_version_says_so() {
    Curl.expect("200", "batch/v1beta1 CronJob is deprecated in v1.21+, unavailable in v1.25+; use batch/v1 CronJob",
        curl().as("master", "GET", "/apis/batch/v1beta1/cronjobs", "", "--include"));
  }

  @Test
  void a_path_of_an_ingress_needs_a_type() {
    Curl.expect("422", "spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified",
        curl().master("POST", "/apis/networking.k8s.io/v1/namespaces/default/ingresses", """
            {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"i"},"spec":{"rules":[
             {"http":{"paths":[{"path":"/","backend":{"service":{"name":"s","port":{"number":80}}}}]}}]}}"""));
  }

  @Test
  void a_claim_shows_the_class_of_the_old_annotation() {
    var claims = "/api/v1/namespaces/default/persistentvolumeclaims";
    curl().master("POST", claims, """
        {"apiVersion":"v1","kind":"PersistentVolumeClaim",
         "metadata":{"name":"c","annotations":{"volume.beta.kubernetes.io/storage-class":"old"}},
         "spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}""");
    Curl.expect("200", "[\"c\",\"Pending\",\"\",\"\",\"\",\"old\",", curl().as("master", "GET", claims + "/c", "",
        "-H", "Accept: application/json;as=Table;v=v1;g=meta.k8s.io"));
  }

  @Test
  void admission_sees_the_options_of_a_request_and_bindings_as_they_were_posted() {
    var group = "/apis/admissionregistration.k8s.io/v1/";
    Curl.expect("201", "\"uid\"", curl().master("POST", group + "validatingadmissionpolicies", """
        {"metadata":{"name":"echo"},"spec":{"matchConstraints":{"resourceRules":[{"apiGroups":[""],"apiVersions":["v1"],
          "operations":["*"],"resources":["bindings","serviceaccounts"]}]},
         "validations":[{"expression":"false","messageExpression":"'%s'.format([request.options])"}]}}"""));
    Curl.expect("201", "\"uid\"", curl().master("POST", group + "validatingadmissionpolicybindings", """
        {"metadata":{"name":"echo"},"spec":{"policyName":"echo","validationActions":["Warn"]}}"""));
    var bindings = "/api/v1/namespaces/default/bindings?fieldManager=me&fieldValidation=Strict";
    Supplier<String> bound = () -> options("POST", bindings, "{\"metadata\":{\"name\":\"p\"},\"target\":{}}");
    Await.until("the policy sees the binding", Duration.ofMinutes(1), bound, () -> bound.get().contains(
        "{apiVersion:meta.k8s.io/v1, fieldManager:me, fieldValidation:Strict, kind:CreateOptions}"));
    Curl.expect("200", "{apiVersion:meta.k8s.io/v1, dryRun:[All], gracePeriodSeconds:3, kind:DeleteOptions}",
        options("DELETE", "/api/v1/namespaces/default/serviceaccounts/default?dryRun=All&gracePeriodSeconds=3", ""));
    curl().master("DELETE", group + "validatingadmissionpolicybindings/echo", "");
  }

  /** The answer with its warnings, without quotes. */
  private String options(String method, String path, String body) {
    return curl().as("master", method, path, body, "--include", "-H", "Content-Type: application/json")
        .replaceAll("[\\\\\"]", "");
  }
}
