package dev.keelson.acceptance.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.acceptance.cluster.OutOfTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * All that a client hears who watches the pods of a namespace from its beginning, and goes to the next server whenever
 * one breaks off. Guarded by itself.
 */
final class PodHistory implements AutoCloseable {
  private static final String PATH = "/api/v1/namespaces/default/pods?watch=true&resourceVersion=";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<RequestLoad> servers;
  private final List<Event> events = new ArrayList<>();
  private final TreeMap<String, JsonNode> pods = new TreeMap<>();
  private final Thread thread;

  /** One change. */
  record Event(String type, JsonNode pod) {
    String name() {
      return pod.at("/metadata/name").asText();
    }

    String version() {
      return pod.at("/metadata/resourceVersion").asText();
    }

    @Override
    public String toString() {
      return type + " " + name() + " " + version();
    }
  }

  /**
   * Starts watching pods.
   *
   * @param servers the first is asked first
   * @param version a resourceVersion before the first pod
   */
  PodHistory(List<RequestLoad> servers, String version) {
    this.servers = List.copyOf(servers);
    this.thread = Thread.ofVirtual().start(() -> run(version));
  }

  private void run(String start) {
    var version = start;
    for (int attempt = 0; !Thread.currentThread().isInterrupted(); attempt++) {
      version = follow(servers.get(attempt % servers.size()), version);
    }
  }

  /** Gives the version that it came to. */
  private String follow(RequestLoad server, String start) {
    var version = start;
    var request = HttpRequest.newBuilder(URI.create(server.server().url() + PATH + start))
        .header("Authorization", "Bearer master").build();
    try (var lines = server.client().send(request, BodyHandlers.ofLines()).body()) {
      for (var line : (Iterable<String>) lines::iterator) {
        var change = JSON.readTree(line);
        var event = new Event(change.path("type").asText(), change.path("object"));
        take(event);
        version = event.version();
      }
    } catch (IOException | RuntimeException broken) {
      return version;
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
    return version;
  }

  private synchronized void take(Event event) {
    events.add(event);
    if (event.type().equals("DELETED")) {
      pods.remove(event.name());
    } else {
      pods.put(event.name(), event.pod());
    }
    notifyAll();
  }

  synchronized List<Event> events() {
    return List.copyOf(events);
  }

  /** Waits until the pods that are there after some event are as they should be. */
  synchronized void await(String what, Duration limit, Predicate<Collection<JsonNode>> holds)
      throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (!holds.test(pods.values())) {
      long left = (end - System.nanoTime()) / 1_000_000;
      if (left <= 0) {
        throw new OutOfTime("not within " + limit.toSeconds() + " s: " + what + "; the last events: "
            + events.subList(Math.max(0, events.size() - 40), events.size()));
      }
      wait(left);
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
