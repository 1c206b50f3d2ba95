package dev.keelson.api.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Sends what the console's page sends. In bodies, ' stands for ", and {@code <text>} for the text in base64. */
record ConsoleClient(JsonMember member, String cookie) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static String encoded(String body) {
    return Pattern.compile("<([^>]*)>").matcher(body).replaceAll(
        text -> "'" + Base64.getEncoder().encodeToString(text.group(1).getBytes(ISO_8859_1)) + "'");
  }

  static String decoded(JsonNode bytes) {
    return new String(Base64.getDecoder().decode(bytes.asText()), ISO_8859_1);
  }

  static List<String> keys(JsonNode page) {
    return page.path("entries").findValues("key").stream().map(ConsoleClient::decoded).toList();
  }

  /** All users have the password pw. */
  ConsoleClient logIn(String user) throws Exception {
    var response = send(request("POST", "/ui/session", "{'name':'" + user + "','password':'pw'}"));
    assertEquals(200, response.statusCode(), response.body());
    return new ConsoleClient(member, response.headers().firstValue("set-cookie").orElseThrow().split(";", 2)[0]);
  }

  /** Calls a route of the store, and expects that status. */
  JsonNode call(int status, String route, String body) throws Exception {
    return json(status, request("POST", "/keelson/v1/store/" + route, body));
  }

  JsonNode json(int status, HttpRequest.Builder request) throws Exception {
    var response = send(request);
    assertEquals(status, response.statusCode(), response.body());
    return JSON.readTree(response.body());
  }

  HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return member.http().send(request.build(), BodyHandlers.ofString());
  }

  HttpRequest.Builder request(String method, String path, String body) {
    var origin = "http://127.0.0.1:" + member.running().clientAddresses().getFirst().getPort();
    return HttpRequest.newBuilder(URI.create(origin + path)).header("X-Keelson-Console", "1")
        .header("Origin", origin).header("Cookie", cookie)
        .method(method, BodyPublishers.ofString(encoded(body).replace('\'', '"')));
  }
}
