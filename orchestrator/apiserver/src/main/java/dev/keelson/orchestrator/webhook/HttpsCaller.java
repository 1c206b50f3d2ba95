package dev.keelson.orchestrator.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.serving.http.tls.TlsFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Calls webhooks over HTTPS: at their URL, or at an endpoint of their service. The server's certificate is verified
 * with the configured authorities, or with those of this machine.
 */
public final class HttpsCaller implements Caller {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int CONTEXTS_MAX = 100;

  /** As for requests: an answer holds an object, or a patch of one, or a list of converted ones. */
  private static final int ANSWER_BYTES_MAX = 64 << 20;

  private final Lookup lookup;
  private final RandomGenerator random;
  private final Map<String, SSLContext> contexts = new ConcurrentHashMap<>();

  /** @param random chooses among the endpoints of a service */
  public HttpsCaller(Lookup lookup, RandomGenerator random) {
    this.random = random;
    this.lookup = lookup;
  }

  @Override
  public JsonNode call(JsonNode client, JsonNode question, Duration limit) throws CallFailed {
    var service = client.path("service");
    var shown = (service.isObject() ? ServiceAddress.shown(service) : client.path("url").asText())
        + "?timeout=" + limit.toSeconds() + "s";
    var failed = "failed to call webhook: Post \"" + shown + "\": ";
    try {
      return Deadline.within(limit, () -> answer(client, shown, question, limit));
    } catch (TimeoutException | SocketTimeoutException late) {
      throw new CallFailed(failed + "context deadline exceeded");
    } catch (SSLException refused) {
      throw new CallFailed(failed + TlsFailure.text(refused));
    } catch (IOException | GeneralSecurityException | IllegalArgumentException broken) {
      throw new CallFailed(failed + broken.getMessage());
    }
  }

  private JsonNode answer(JsonNode client, String shown, JsonNode question, Duration limit)
      throws IOException, GeneralSecurityException, CallFailed {
    var service = client.path("service");
    if (!service.isObject()) {
      return answerAt(shown, client, question, limit);
    }
    var query = shown.substring(shown.lastIndexOf('?'));
    var urls = ServiceAddress.all(service, lookup, random).iterator();
    while (true) {
      try {
        return answerAt(urls.next() + query, client, question, limit);
      } catch (ConnectException | NoRouteToHostException unreached) {
        // Nothing was sent, so another endpoint may be asked: a pod stays listed for a moment after it has ended.
        if (!urls.hasNext()) {
          throw unreached;
        }
      }
    }
  }

  private JsonNode answerAt(String url, JsonNode client, JsonNode question, Duration limit)
      throws IOException, GeneralSecurityException, CallFailed {
    var service = client.path("service");
    var connection = open(URI.create(url).toURL(), client.path("caBundle").asText(""));
    if (service.isObject()) {
      connection.setHostnameVerifier(new ServiceName(ServiceAddress.host(service)));
    }
    connection.setConnectTimeout((int) limit.toMillis());
    connection.setReadTimeout((int) limit.toMillis());
    return exchange(connection, JSON.writeValueAsBytes(question));
  }

  private HttpsURLConnection open(URL url, String authorities) throws IOException, GeneralSecurityException {
    var connection = (HttpsURLConnection) url.openConnection();
    if (!authorities.isEmpty()) {
      if (contexts.size() >= CONTEXTS_MAX) {
        contexts.clear();
      }
      var context = contexts.get(authorities);
      if (context == null) {
        context = Authorities.trusting(authorities);
        contexts.put(authorities, context);
      }
      connection.setSSLSocketFactory(context.getSocketFactory());
    }
    return connection;
  }

  private static JsonNode exchange(HttpsURLConnection connection, byte[] question) throws IOException, CallFailed {
    connection.setRequestMethod("POST");
    connection.setDoOutput(true);
    connection.setFixedLengthStreamingMode(question.length);
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setRequestProperty("Accept", "application/json");
    connection.setRequestProperty("User-Agent", "kube-apiserver-admission");
    try (var out = connection.getOutputStream()) {
      out.write(question);
    }
    int status = connection.getResponseCode();
    if (status != HttpsURLConnection.HTTP_OK) {
      throw new CallFailed("failed to call webhook: the server answered " + status);
    }
    try (var in = connection.getInputStream()) {
      var answer = in.readNBytes(ANSWER_BYTES_MAX + 1);
      if (answer.length > ANSWER_BYTES_MAX) {
        throw new CallFailed("failed to call webhook: the answer is longer than " + ANSWER_BYTES_MAX + " bytes");
      }
      return JSON.readTree(answer);
    }
  }
}
