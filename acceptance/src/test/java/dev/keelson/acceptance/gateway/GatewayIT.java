package dev.keelson.acceptance.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The requests of {@code gateway/requests.txt}, on a real etcd 3.4 and on ours: same status, same body. */
@Tag("store")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class GatewayIT {
  private final GatewayClient etcd = new GatewayClient(Program.reference());
  private final GatewayClient ours = new GatewayClient(Program.underTest());

  @AfterAll
  void stop() {
    etcd.close();
    ours.close();
  }

  @Test
  void answers_are_etcds() throws IOException {
    var differences = new ArrayList<String>();
    for (var line : requests()) {
      var words = line.split(" ", 2);
      var body = words.length > 1 ? words[1] : "";
      var expected = etcd.post(words[0], body);
      var actual = ours.post(words[0], body);
      if (!expected.equals(actual)) {
        differences.add(line + "\n  " + expected.strip() + "\n  instead: " + actual.strip());
      }
    }
    assertEquals("", String.join("\n", differences), differences.size() + " differences");
    assertEquals(withUsers(etcd), withUsers(ours));
  }

  /** The list has made a user root, who has the role. */
  private static List<String> withUsers(GatewayClient client) {
    var said = new ArrayList<String>();
    said.add(client.post("/v3/auth/enable", "{}"));
    said.add(client.post("/v3/kv/range", "{\"key\":\"YQ==\"}"));
    said.add(client.post("/v3/kv/range", "{\"key\":\"YQ==\"}", "Authorization", "nonsense"));
    said.add(client.post("/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"wrong\"}"));
    var token = client.token("root", "x");
    said.add(client.post("/v3/kv/range", "{\"key\":\"YQ==\"}", "Authorization", token));
    said.add(client.post("/v3/lock/lock", "{\"name\":\"YQ==\"}"));
    said.add(client.post("/v3/auth/disable", "{}", "Authorization", token));
    return said;
  }

  @Test
  void limits_of_time_and_size_are_etcds() {
    var lock = "{\"name\":\"bA==\"}";
    var large = "{\"key\":\"YQ==\",\"value\":\"%s\"}".formatted(base64("x".repeat(3_000_000)));
    var said = Stream.of(etcd, ours).map(client -> {
      client.post("/v3/lock/lock", lock);
      return List.of(
          deadline(client.post("/v3/lock/lock", lock, "Grpc-Timeout", "300m"), client.equals(etcd)),
          client.post("/v3/kv/range", "{\"key\":\"YQ==\"}", "Grpc-Timeout", "zz"),
          client.post("/v3/kv/put", large));
    }).toList();
    assertEquals(said.getFirst(), said.getLast());
  }

  /** When etcd's server notices a deadline before its gateway does, which is chance, it calls the error unknown. */
  private static String deadline(String answer, boolean ofEtcd) {
    return ofEtcd ? answer.replaceFirst("^500 (.*deadline exceeded\",\"code\":)2", "504 $14") : answer;
  }

  private static List<String> requests() throws IOException {
    try (var file = Objects.requireNonNull(GatewayIT.class.getResourceAsStream("/gateway/requests.txt"))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  @Test
  void a_watch_is_a_line_for_each_response() {
    for (var client : List.of(etcd, ours)) {
      var put = client.post("/v3/kv/put", "{\"key\":\"d2F0Y2hlZA==\",\"value\":\"MQ==\"}");
      var revision = put.replaceFirst("(?s).*\"revision\":\"(\\d+)\".*", "$1");
      var create = "{\"create_request\":{\"key\":\"d2F0Y2hlZA==\",\"start_revision\":\"" + revision + "\"}}";
      var lines = client.lines("/v3/watch", create, 2);
      assertTrue(lines.getFirst().endsWith("\"created\":true}}"), lines::toString);
      assertTrue(lines.getLast().contains("\"events\":[{\"kv\":{\"key\":\"d2F0Y2hlZA==\""), lines::toString);
    }
  }

  @Test
  void a_stream_takes_many_requests_in_a_body_and_further_ones_by_web_socket() {
    var watches = List.of("{\"create_request\":{\"key\":\"cw==\",\"watch_id\":\"7\"}}",
        "{\"create_request\":{\"key\":\"cw==\",\"watch_id\":\"8\"}}", "{\"cancel_request\":{\"watch_id\":\"7\"}}");
    var said = Stream.of(etcd, ours).map(client -> Stream.of(
        client.lines("/v3/watch", String.join("", watches), 3),
        client.talk("/v3/watch", watches),
        List.of(client.post("/v3/lease/grant", "{\"ID\":\"5\",\"TTL\":\"600\"}"), // and one that is not there
            client.post("/v3/lease/keepalive", "{\"ID\":\"5\"}{\"ID\":\"6\"}")),
        client.talk("/v3/lease/keepalive", List.of("{\"ID\":\"5\"}", "{\"ID\":\"6\"}", "{\"ID\":\"5\"}")),
        client.talk("/v3/kv/range", List.of("{\"key\":\"bm9uZQ==\"}")),
        client.talk("/v3/kv/range", List.of("x")),
        client.talk("/v3/nothing", List.of("")))
        .flatMap(List::stream).map(line -> line.replaceAll("\"revision\":\"\\d+\"", "\"revision\":\"...\"")).toList())
        .toList();
    assertEquals(String.join("\n", said.getFirst()), String.join("\n", said.getLast()));
    assertTrue(said.getLast().toString().contains("\"watch_id\":\"7\",\"canceled\":true"), said::toString);
  }

  /** It has its own member, because the other tests need the same revisions on both sides. */
  @Test
  void a_range_that_is_too_large_to_hold_arrives_whole() {
    var value = base64("x".repeat(200_000));
    try (var client = new GatewayClient(Program.underTest())) {
      for (int i = 0; i < 10; i++) {
        client.post("/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64("large/" + i), value));
      }
      var answer = client.post(
          "/v3/kv/range", "{\"key\":\"%s\",\"range_end\":\"%s\"}".formatted(base64("large/"), base64("large0")));
      assertEquals(10, answer.split(value, -1).length - 1);
      assertTrue(answer.endsWith("}],\"count\":\"10\"}"), () -> answer.substring(answer.length() - 100));
    }
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
