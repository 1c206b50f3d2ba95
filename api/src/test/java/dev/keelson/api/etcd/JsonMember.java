package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.Settings;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A member, and a client of its JSON gateway. Texts have single quotes for double ones. */
record JsonMember(RunningMember running, HttpClient http) implements AutoCloseable {
  static JsonMember start(Path directory, String... flags) throws Exception {
    var words = new ArrayList<>(List.of("--data-dir=" + directory, "--listen-client-urls=http://127.0.0.1:0",
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=http://127.0.0.1:0",
        "--heartbeat-interval=1000", "--election-timeout=10000"));
    words.addAll(List.of(flags));
    var request = Settings.read(words, Map.of());
    var running =
        RunningMember.start(assertInstanceOf(Settings.Request.Start.class, request).settings(), (_, _) -> { });
    running.ready().get(60, TimeUnit.SECONDS);
    return new JsonMember(running, HttpClient.newHttpClient());
  }

  /** @param user empty for nobody; all have the password pw */
  void expect(String user, String call, String body, String... parts) throws Exception {
    var token = user.isEmpty() ? "" : ask("", "auth/authenticate", "{'name':'" + user + "','password':'pw'}")
        .replaceFirst("(?s).*'token':'([^']*)'.*", "$1");
    var answer = ask(token, call, body);
    assertTrue(Stream.of(parts).allMatch(answer::contains), answer);
  }

  String url() {
    return "http://127.0.0.1:" + running.clientAddresses().getFirst().getPort();
  }

  /** Any page, also of another server. */
  String get(String url) throws Exception {
    return http.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString()).body();
  }

  String ask(String token, String call, String body) throws Exception {
    var url = url() + "/v3/" + call;
    var request = HttpRequest.newBuilder(URI.create(url)).POST(BodyPublishers.ofString(body.replace('\'', '"')));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    return http.send(request.build(), BodyHandlers.ofString()).body().replace('"', '\'');
  }

  @Override
  public void close() {
    http.shutdownNow();
    running.close();
  }
}
