package dev.keelson.orchestrator.history.read;

import static dev.keelson.orchestrator.history.RecordedObjects.USUAL;
import static dev.keelson.orchestrator.history.RecordedObjects.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.authz.MastersAuthorizer;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.RecordedObjects;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.user.User;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HistoryQueryTest {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.USUAL);
  private static final ObjectName POD = new ObjectName("", "pods", "default", "a");

  private final MemoryStore store = new MemoryStore(true);
  private final RecordedObjects objects = new RecordedObjects(store, USUAL);
  private final StoredObjects pods = objects.of("pods");
  /** As a server of an earlier release. */
  private final StoredObjects unrecorded = new RecordedObjects(store, RecordedObjects.OFF).of("pods");
  private final HistoryQuery query = new HistoryQuery(new HistoryLog(store), REGISTRY,
      new Access(new MastersAuthorizer()), new User("root", "", List.of("system:masters"), Map.of()));

  @Test
  void a_change_that_was_not_recorded_is_attributed_to_nobody() {
    var first = unrecorded.create(object("a", "1"));
    var second = pods.replace(object("a", "2"), first, new Author("alice", "", "")).orElseThrow();
    var third = unrecorded.replace(object("a", "3"), second).orElseThrow();
    var fourth = pods.replace(object("a", "4"), third, new Author("bob", "", "")).orElseThrow();
    var running = fourth.deepCopy();
    running.putObject("status").put("phase", "Running");
    pods.replace(running, fourth);

    assertEquals(List.of("bob", "", "alice", ""),
        query.versions(POD).versions().stream().map(version -> version.json().path("user").asText()).toList());
    assertEquals(List.of("1", "3", "4"), Stream.of(first, third, fourth).map(this::value).toList());
    assertTrue(assertThrows(Refusal.class, () -> value(second)).text().contains("was not kept"));
  }

  @Test
  void the_state_has_the_version_of_each_object_that_existed_then() {
    var old = unrecorded.create(object("old", "1"));
    var first = pods.create(object("a", "1"));
    long start = objects.entries().getFirst().key().millis();
    objects.pass(Duration.ofSeconds(1));
    var second = pods.replace(object("a", "2"), first).orElseThrow();
    pods.remove(old);
    objects.pass(Duration.ofSeconds(1));
    pods.remove(second);
    pods.create(object("new", "1"));

    assertEquals(List.of("old existing"), state(start - 1));
    assertEquals(List.of("a create", "old existing"), state(start + 999));
    assertEquals(List.of("a update"), state(start + 1000));
    assertEquals(List.of("new create"), state(start + 2000));
  }

  @Test
  void a_request_asks_the_authorizer_about_a_limited_number_of_namespaces() {
    var asked = new AtomicInteger();
    var visibility = new Visibility(new Access(_ -> {
      asked.incrementAndGet();
      return Decision.noOpinion();
    }), new User("nobody", "", List.of(), Map.of()), _ -> Optional.empty());
    for (int i = 0; i < 20_000; i++) {
      assertFalse(visibility.mayList(new ObjectName("", "pods", "n" + i, "a")));
    }
    assertTrue(visibility.isExhausted() && asked.get() <= 6_000, asked::toString);
  }

  private List<String> state(long millis) {
    return query.state("default", millis, _ -> true).versions().stream()
        .map(version -> version.object().name() + " " + version.json().path("operation").asText()).toList();
  }

  private String value(ObjectNode written) {
    return query.object(POD, Long.parseLong(Metadata.resourceVersion(written))).at("/metadata/annotations/value")
        .asText();
  }
}
