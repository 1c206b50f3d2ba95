package dev.keelson.acceptance.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.Cluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/** Reads, sets and swaps a few nodes of the v2 API and records every answer. What got none says nothing. */
final class TreeClient implements AutoCloseable {
  private static final int NODES = 5;
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);
  private static final Duration PAUSE = Duration.ofMillis(5);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Cluster cluster;
  private final int ordinal;
  private final RandomGenerator random;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(CALL_LIMIT).build();
  private final List<TreeCall> calls = new ArrayList<>();
  private final Map<String, Long> lastSeen = new HashMap<>();
  private int member;
  private int sequence;

  TreeClient(Cluster cluster, int ordinal, RandomGenerator random) {
    this.cluster = cluster;
    this.ordinal = ordinal;
    this.member = ordinal;
    this.random = random;
  }

  /** Complete once the client's thread has ended. */
  List<TreeCall> calls() {
    return calls;
  }

  void callOne() {
    var key = "/t/" + random.nextInt(NODES);
    var value = "%d-%d".formatted(ordinal, sequence++);
    var seen = lastSeen.getOrDefault(key, 0L);
    switch (random.nextInt(3)) {
      case 0 -> call(key, "?quorum=true", "");
      case 1 -> call(key, "", "value=" + value);
      default -> call(key, seen == 0 ? "?prevExist=false" : "?prevIndex=" + seen, "value=" + value);
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }

  private void call(String key, String query, String form) {
    var to = cluster.member(member % cluster.members().size());
    var request = HttpRequest.newBuilder(to.url("/v2/keys" + key + query)).timeout(CALL_LIMIT);
    if (!form.isEmpty()) {
      request.header("Content-Type", "application/x-www-form-urlencoded")
          .PUT(HttpRequest.BodyPublishers.ofString(form));
    }
    long began = System.nanoTime();
    try {
      var answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      long ended = System.nanoTime();
      if (answer.statusCode() < 300) {
        record(key, !form.isEmpty(), JSON.readTree(answer.body()), began, ended);
      } else if (answer.statusCode() >= 500) {
        member++;
      }
    } catch (IOException unknown) {
      member++;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException("interrupted during a call", interrupted);
    }
  }

  private void record(String key, boolean writes, JsonNode answer, long began, long ended) {
    var node = answer.path("node");
    long index = node.path("modifiedIndex").asLong();
    lastSeen.put(key, index);
    calls.add(new TreeCall(key, writes, node.path("value").asText(), index,
        answer.path("prevNode").path("modifiedIndex").asLong(), began, ended));
  }

  /** Once its thread has ended. */
  @Override
  public void close() {
    http.close();
  }
}
