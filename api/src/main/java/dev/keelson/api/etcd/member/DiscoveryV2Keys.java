package dev.keelson.api.etcd.member;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.UrlClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The registry of v2 discovery: a directory in the v2 keys of another etcd. Calls block the starting thread. */
record DiscoveryV2Keys(URI directory, Proxy proxy) implements DiscoveryRegistry {
  private static final int INDEX_CLEARED = 401;
  /** Not one of etcd's error codes: the response is not from the v2 keys API. */
  private static final int NOT_KEYS_API = 0;

  /** etcd uses the same value. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  /** After this time the directory is read again, because the connection may have been lost silently. */
  private static final Duration WATCH_TIMEOUT = Duration.ofMinutes(1);

  private record KeysResponse(JsonNode body, long index) {}

  @Override
  public String location() {
    return directory.toString();
  }

  @Override
  public String identifier() {
    return "URL";
  }

  @Override
  public String read(String key) throws IOException, Refusal {
    return request("GET", "/" + key, "", RESPONSE_TIMEOUT).body.path("node").path("value").asText();
  }

  @Override
  public void create(String key, String value) throws IOException, Refusal {
    var _ = request("PUT", "/" + key + "?prevExist=false",
        "value=" + URLEncoder.encode(value, StandardCharsets.UTF_8), RESPONSE_TIMEOUT);
  }

  @Override
  public Listing list() throws IOException, Refusal {
    var listed = request("GET", "?quorum=true", "", RESPONSE_TIMEOUT);
    return new Listing(listed.body.path("node").path("nodes").valueStream().map(DiscoveryV2Keys::entry)
        .filter(entry -> !entry.name().startsWith("_"))
        .sorted(Comparator.comparingLong(Entry::createdIndex)).toList(), listed.index);
  }

  private static Entry entry(JsonNode node) {
    return new Entry(node.path("key").asText().replaceFirst(".*/", ""), node.path("value").asText(),
        node.path("createdIndex").asLong());
  }

  @Override
  public void awaitChange(long index) throws IOException, Refusal {
    try {
      var _ = request("GET", "?wait=true&recursive=true" + (index > 0 ? "&waitIndex=" + (index + 1) : ""), "",
          WATCH_TIMEOUT);
    } catch (SocketTimeoutException timedOut) {
      // There was no change.
    } catch (Refusal refused) {
      switch (refused.code()) {
        case INDEX_CLEARED -> {}
        case NOT_KEYS_API -> throw new IOException("the watch on the discovery service ended", refused);
        default -> throw refused;
      }
    }
  }

  private KeysResponse request(String method, String rest, String form, Duration timeout) throws IOException, Refusal {
    var url = URI.create(directory.toString().replaceFirst("/+$", "") + rest);
    List<Header> headers =
        form.isEmpty() ? List.of() : List.of(new Header("Content-Type", "application/x-www-form-urlencoded"));
    var response = new UrlClient(Optional.empty(), proxy, CONNECT_TIMEOUT, timeout)
        .send(method, url, headers, form.getBytes(StandardCharsets.US_ASCII));
    try (var body = response.body()) {
      if (response.head().status() >= 500) {
        throw new IOException("server error " + response.head().status());
      }
      var index = response.head().first("X-Etcd-Index");
      return new KeysResponse(parseOrThrow(body), index.matches("\\d{1,18}") ? Long.parseLong(index) : 0);
    }
  }

  private static JsonNode parseOrThrow(InputStream body) throws IOException, Refusal {
    var json = json(body);
    if (json.has("errorCode")) {
      int code = json.path("errorCode").asInt();
      throw new Refusal(code, "%d: %s (%s) [%s]".formatted(code, json.path("message").asText(),
          json.path("cause").asText(), json.path("index").asText()));
    }
    if (!json.has("node")) {
      throw new Refusal(NOT_KEYS_API, "discovery: bad discovery endpoint");
    }
    return json;
  }

  private static JsonNode json(InputStream body) throws IOException {
    try {
      return new ObjectMapper().readTree(body);
    } catch (JsonProcessingException _) {
      return MissingNode.getInstance();
    }
  }
}
