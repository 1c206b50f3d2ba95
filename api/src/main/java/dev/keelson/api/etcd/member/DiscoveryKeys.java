package dev.keelson.api.etcd.member;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** A directory in the v2 keys of another etcd. */
record DiscoveryKeys(URI directory, Proxy proxy) implements DiscoveryRegistry {
  private static final int INDEX_CLEARED = 401;
  /** Not one of etcd's error codes: the response is not from the v2 keys API. */
  private static final int NO_KEYS = 0;

  /** As in etcd. */
  private static final Duration CONNECT_MAX = Duration.ofSeconds(30);

  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);

  /** After this time the directory is read again, because the connection may have been lost silently. */
  private static final Duration CHANGE_MAX = Duration.ofMinutes(1);

  private record Answer(JsonNode body, long index) {}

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
    return ask("GET", "/" + key, "", ANSWER_MAX).body.path("node").path("value").asText();
  }

  @Override
  public void create(String key, String value) throws IOException, Refusal {
    var _ = ask("PUT", "/" + key + "?prevExist=false",
        "value=" + URLEncoder.encode(value, StandardCharsets.UTF_8), ANSWER_MAX);
  }

  @Override
  public Listing list() throws IOException, Refusal {
    var answer = ask("GET", "?quorum=true", "", ANSWER_MAX);
    return new Listing(answer.body.path("node").path("nodes").valueStream().map(DiscoveryKeys::entry)
        .filter(entry -> !entry.name().startsWith("_"))
        .sorted(Comparator.comparingLong(Entry::createdIndex)).toList(), answer.index);
  }

  private static Entry entry(JsonNode node) {
    return new Entry(node.path("key").asText().replaceFirst(".*/", ""), node.path("value").asText(),
        node.path("createdIndex").asLong());
  }

  @Override
  public void awaitChange(long index) throws IOException, Refusal {
    try {
      var _ = ask("GET", "?wait=true&recursive=true" + (index > 0 ? "&waitIndex=" + (index + 1) : ""), "", CHANGE_MAX);
    } catch (SocketTimeoutException quiet) {
      // There was no change.
    } catch (Refusal refused) {
      switch (refused.code()) {
        case INDEX_CLEARED -> {}
        case NO_KEYS -> throw new IOException("the watch on the discovery service ended", refused);
        default -> throw refused;
      }
    }
  }

  private Answer ask(String method, String rest, String form, Duration limit) throws IOException, Refusal {
    var url = URI.create(directory.toString().replaceFirst("/+$", "") + rest).toURL();
    if (!(url.openConnection(proxy) instanceof HttpURLConnection http)) {
      throw new IOException("the discovery URL is not an HTTP URL");
    }
    http.setConnectTimeout((int) CONNECT_MAX.toMillis());
    http.setReadTimeout((int) limit.toMillis());
    http.setRequestMethod(method);
    try {
      if (!form.isEmpty()) {
        http.setDoOutput(true);
        http.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
        http.getOutputStream().write(form.getBytes(StandardCharsets.US_ASCII));
      }
      int status = http.getResponseCode();
      if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
        throw new IOException("server error " + status);
      }
      try (var body = status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
        return new Answer(accepted(body), http.getHeaderFieldLong("X-Etcd-Index", 0));
      }
    } finally {
      http.disconnect();
    }
  }

  private static JsonNode accepted(@Nullable InputStream body) throws IOException, Refusal {
    var json = body == null ? MissingNode.getInstance() : json(body);
    if (json.has("errorCode")) {
      int code = json.path("errorCode").asInt();
      throw new Refusal(code, "%d: %s (%s) [%s]".formatted(code, json.path("message").asText(),
          json.path("cause").asText(), json.path("index").asText()));
    }
    if (!json.has("node")) {
      throw new Refusal(NO_KEYS, "discovery: bad discovery endpoint");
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
