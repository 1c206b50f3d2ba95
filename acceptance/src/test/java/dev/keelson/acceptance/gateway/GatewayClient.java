package dev.keelson.acceptance.gateway;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One member to which JSON is posted. Java's newer client refuses the trailers that etcd's gateway sends. */
final class GatewayClient implements AutoCloseable {
  /** In place of an answer that did not come. */
  private static final String ENDED = "the connection has ended";

  private static final int TALKS_MAX = 10;
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Pattern TOKEN = Pattern.compile("\"token\":\"([^\"]+)\"");

  private final Cluster cluster;

  GatewayClient(Program program) {
    cluster = Cluster.start(program, 1);
  }

  String name() {
    return cluster.program().name();
  }

  /** The status, and the body with names for what differs between two servers by nature. */
  String post(String path, String body, String... headers) {
    var said = masked(ask(path, body, headers));
    // Alarms have a header since etcd 3.5.
    return path.endsWith("/alarm") ? said.replaceFirst("\"header\":\\{[^}]*},?", "") : said;
  }

  /** What a user shows after he has said his password. */
  String token(String user, String password) {
    var answer = ask("/v3/auth/authenticate", "{\"name\":\"%s\",\"password\":\"%s\"}".formatted(user, password));
    var token = TOKEN.matcher(answer);
    if (!token.find()) {
      throw new AssertionError("no token in " + answer);
    }
    return token.group(1);
  }

  /** The first lines of an answer that may have no end. */
  List<String> lines(String path, String body, int count) {
    try {
      var connection = send(path, body);
      try (var lines = new BufferedReader(new InputStreamReader(answer(connection), StandardCharsets.UTF_8))) {
        return lines.lines().limit(count).map(GatewayClient::masked).toList();
      } finally {
        connection.disconnect();
      }
    } catch (IOException failed) {
      throw failure(path, body, failed);
    }
  }

  /** What a WebSocket answers, a message to each request; an empty one only listens. */
  List<String> talk(String path, List<String> requests) {
    var said = talkOnce(path, requests);
    // The real one may end the connection before its answer has left.
    for (int tries = 1; said.contains(ENDED) && tries < TALKS_MAX; tries++) {
      said = talkOnce(path, requests);
    }
    return said;
  }

  private List<String> talkOnce(String path, List<String> requests) {
    var answers = new LinkedBlockingQueue<String>();
    var uri = URI.create(cluster.member(0).url(path).toString().replaceFirst("http", "ws"));
    try (var http = HttpClient.newHttpClient()) {
      var socket = http.newWebSocketBuilder().buildAsync(uri, new Receiver(answers)).join();
      var said = new ArrayList<String>();
      for (var request : requests) {
        if (!request.isEmpty()) {
          socket.sendText(request, true).join();
        }
        said.add(masked(String.valueOf(answers.poll(LIMIT.toMillis(), TimeUnit.MILLISECONDS))));
      }
      socket.abort();
      return said;
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(hurried);
    }
  }

  /** Puts the parts of a message together. */
  private static final class Receiver implements WebSocket.Listener {
    private final Queue<String> answers;
    private final StringBuilder begun = new StringBuilder();

    Receiver(Queue<String> answers) {
      this.answers = answers;
    }

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
      begun.append(text);
      if (last) {
        answers.add(begun.toString());
        begun.setLength(0);
      }
      socket.request(1);
      return null;
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      answers.add(ENDED);
      return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
      answers.add(ENDED);
    }
  }

  /** Status 412 was what older gateways made of a precondition that failed; since 3.6 it is 400. */
  private static String masked(String answer) {
    return answer
        .replaceAll("^412 ", "400 ")
        .replaceAll("\"(cluster_id|member_id|ID|raft_term|leader|token)\":\"[^\"]{5,}\"", "\"$1\":\"...\"")
        .replaceAll("\"TTL\":\"5\\d\"", "\"TTL\":\"59\"") // what is left of a minute
        .replaceAll("\"raft_term\":\"\\d+\"", "\"raft_term\":\"...\"")
        .replaceAll("\"(name|peerURLs|clientURLs)\":(\"m1\"|\\[\"[^\"]*\"\\])", "\"$1\":...");
  }

  /** The status and the body. */
  private String ask(String path, String body, String... headers) {
    try {
      var connection = send(path, body, headers);
      try (var answer = answer(connection)) {
        return connection.getResponseCode() + " " + new String(answer.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException failed) {
      throw failure(path, body, failed);
    }
  }

  /** @param headers names and values in turn */
  private HttpURLConnection send(String path, String body, String... headers) throws IOException {
    var connection = (HttpURLConnection) cluster.member(0).url(path).toURL().openConnection();
    connection.setReadTimeout(Math.toIntExact(LIMIT.toMillis()));
    connection.setRequestMethod("POST");
    for (var i = 0; i < headers.length; i += 2) {
      connection.setRequestProperty(headers[i], headers[i + 1]);
    }
    connection.setDoOutput(true);
    try (var out = connection.getOutputStream()) {
      out.write(body.getBytes(StandardCharsets.UTF_8));
    }
    return connection;
  }

  private static InputStream answer(HttpURLConnection connection) throws IOException {
    if (connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST) {
      return connection.getInputStream();
    }
    var error = connection.getErrorStream();
    return error == null ? InputStream.nullInputStream() : error;
  }

  private UncheckedIOException failure(String path, String body, IOException failed) {
    return new UncheckedIOException(path + " " + body + "\n" + cluster.logs(), failed);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
