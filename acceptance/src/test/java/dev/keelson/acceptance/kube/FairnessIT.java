package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** FlowSchemas and priority levels take effect while the server runs. A level without seats holds the requests. */
@Tag("api")
final class FairnessIT {
  private static final String SCHEMAS = "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas";
  private static final String LEVELS = "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations";
  private static final String DUMP = "/debug/api_priority_and_fairness/dump_requests";
  private static final String ASK = "GET /version HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer guest\r\n\r\n";
  private static final String SCHEMA = """
      {"apiVersion":"flowcontrol.apiserver.k8s.io/v1","kind":"FlowSchema","metadata":{"name":"guest"},"spec":{
      "priorityLevelConfiguration":{"name":"held"},"distinguisherMethod":{"type":"ByUser"},"rules":[{
      "subjects":[{"kind":"User","user":{"name":"guest"}}],
      "nonResourceRules":[{"verbs":["*"],"nonResourceURLs":["*"]}]}]}}""";
  private static final String LEVEL = """
      {"apiVersion":"flowcontrol.apiserver.k8s.io/v1","kind":"PriorityLevelConfiguration","metadata":{"name":"held"},
      "spec":{"type":"Limited","limited":{"nominalConcurrencyShares":0,"borrowingLimitPercent":0,
      "limitResponse":{"type":"Reject"}}}}""";

  @Test
  void a_level_rejects_queues_and_admits_as_its_object_says() throws Exception {
    try (var server = ApiProcess.start("--max-requests-inflight=40", "--max-mutating-requests-inflight=9")) {
      var curl = new Curl(server);
      Curl.expect("200", "nominal_limit_seats{priority_level=\"workload-low\"} 20\n", metrics(curl));
      Curl.expect("201", "", curl.master("POST", SCHEMAS, SCHEMA));
      await("there is no such object", () -> curl.master("GET", SCHEMAS + "/guest", ""));
      Curl.expect("200", "gitVersion", curl.as("guest", "GET", "/version", ""));

      var uid = curl.master("POST", LEVELS, LEVEL).replaceFirst("(?s).*?\"uid\":\"([^\"]+)\".*", "$1");
      await("and it exists", () -> curl.master("GET", SCHEMAS + "/guest", ""));
      await("x-kubernetes-pf-prioritylevel-uid: " + uid, () -> curl.as("guest", "GET", "/version", "", "-i"));
      Curl.expect("429", "retry-after: 1", curl.as("guest", "GET", "/version", "", "-i"));

      Curl.expect("422", "between 0 and 100", change(curl, "{\"lendablePercent\":101}"));
      Curl.expect("200", "", change(curl, "{\"limitResponse\":{\"type\":\"Queue\",\"queuing\":{}}}"));
      await(rejected("time-out"), () -> curl.as("guest", "GET", "/version?timeout=1s", "") + metrics(curl));
      clientsLeaveTheQueue(server, curl);

      try (var socket = TlsClient.connect(server)) {
        TlsClient.send(socket, ASK);
        awaitQueued(curl);
        Curl.expect("200", "", change(curl, "{\"nominalConcurrencyShares\":10}"));
        var head = TlsClient.head(socket);
        assertTrue(head.startsWith("HTTP/1.1 200 "), head);
      }
    }
  }

  private static void clientsLeaveTheQueue(ApiProcess server, Curl curl) throws Exception {
    try (var socket = TlsClient.connect(server)) {
      TlsClient.send(socket, ASK);
      awaitQueued(curl);
    }
    await(rejected("cancelled") + "1\n", () -> metrics(curl));
    try (var http2 = HttpClient.newBuilder().sslContext(TlsClient.trusting(server)).build()) {
      var response = http2.sendAsync(HttpRequest.newBuilder(URI.create(server.url() + "/version"))
          .header("Authorization", "Bearer guest").build(), BodyHandlers.discarding());
      awaitQueued(curl);
      response.cancel(true);
      await(rejected("cancelled") + "2\n", () -> metrics(curl));
    }
  }

  @Test
  void without_priority_and_fairness_the_objects_have_no_effect() {
    try (var server = ApiProcess.start("--enable-priority-and-fairness=false")) {
      var curl = new Curl(server);
      Curl.expect("201", "", curl.master("POST", LEVELS, LEVEL));
      Curl.expect("201", "", curl.master("POST", SCHEMAS, SCHEMA));
      await("and it exists", () -> curl.master("GET", SCHEMAS + "/guest", ""));
      Curl.expect("200", "gitVersion", curl.as("guest", "GET", "/version", ""));
      Curl.expect("200", "apiserver_current_inflight_requests{request_kind=\"readOnly\"}", metrics(curl));
      assertFalse(metrics(curl).contains("apiserver_flowcontrol_"));
    }
  }

  private static String change(Curl curl, String limited) {
    return curl.as("master", "PATCH", LEVELS + "/held", "{\"spec\":{\"limited\":" + limited + "}}",
        "-H", "Content-Type: application/merge-patch+json");
  }

  private static String rejected(String reason) {
    return "rejected_requests_total{flow_schema=\"guest\",priority_level=\"held\",reason=\"" + reason + "\"} ";
  }

  private static String metrics(Curl curl) {
    return curl.master("GET", "/metrics", "");
  }

  private static void awaitQueued(Curl curl) {
    await(", guest, get, /version\n", () -> curl.master("GET", DUMP, ""));
  }

  private static void await(String part, Supplier<String> answer) {
    Await.until(part, Duration.ofMinutes(2), answer, () -> answer.get().contains(part));
  }
}
