package dev.keelson.orchestrator.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keeps cookies, and sends the requests of the console's page. */
final class FakeBrowser {
  static final String SESSION = "__Host-keelson-console-cluster";

  final Map<String, String> cookies = new TreeMap<>();
  private final AuditedApi api;

  FakeBrowser(AuditedApi api) {
    this.api = api;
  }

  /** With the same cookies, as when they are stolen or used at another server. */
  FakeBrowser copyAt(AuditedApi server) {
    var copy = new FakeBrowser(server);
    copy.cookies.putAll(cookies);
    return copy;
  }

  String origin() {
    return api.uri("https", "").toString();
  }

  String cookieHeader() {
    return cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
  }

  /** A request with only the cookies and these headers, in pairs of name and value. */
  HttpResponse<String> send(String line, String json, String... headers) throws IOException, InterruptedException {
    var words = line.split(" ", 2);
    var request = HttpRequest.newBuilder(api.uri("https", words[1])).header("Content-Type", "application/json")
        .method(words[0], HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    if (!cookies.isEmpty()) {
      request.header("Cookie", cookieHeader());
    }
    var response = api.send(headers.length == 0 ? request : request.headers(headers));
    for (var header : response.headers().allValues("set-cookie")) {
      var pair = header.replaceFirst(";.*", "").split("=", 2);
      cookies.compute(pair[0], (_, _) -> header.contains("Max-Age=0;") ? null : pair[1]);
    }
    return response;
  }

  /** A request of the console's page. */
  HttpResponse<String> fetch(String line, String json) throws IOException, InterruptedException {
    return send(line, json, "X-Keelson-Console", "1", "Origin", origin());
  }

  int status(String line) throws IOException, InterruptedException {
    return fetch(line, "").statusCode();
  }

  HttpResponse<String> logIn(String field, String secret) throws IOException, InterruptedException {
    return fetch("POST /ui/session", "{'" + field + "': '" + secret + "'}");
  }

  /** Empty if nobody is logged in. */
  String user() throws IOException, InterruptedException {
    return json(fetch("GET /ui/session", "")).at("/user/name").asText();
  }

  static JsonNode json(HttpResponse<String> response) throws IOException {
    return new ObjectMapper().readTree(response.body());
  }
}
