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
import dev.keelson.orchestrator.fixture.Yaml;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HistoryQueryTest {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
  private static final ObjectName POD = new ObjectName("", "pods", "default", "a");
  private static final Author ALICE = new Author("alice", "", "");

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

  @Test
  void a_past_version_names_the_later_change_that_matters_and_its_cause() {
    var deployments = objects.of("deployments");
    var sets = objects.of("replicasets");
    var deployment = deployments.create(object("web", "1"));
    var set = sets.create(owned("set", "web"));
    var pod = pods.create(owned("pod", "set"));
    var edited = pods.create(object("edited", "1"));
    var evicted = pods.create(owned("evicted", "another"));
    pods.create(object("same", "1"));
    long then = objects.now().toEpochMilli();
    objects.pass(Duration.ofSeconds(1));
    pods.replace(object("edited", "3"), pods.replace(object("edited", "2"), edited).orElseThrow(), ALICE);
    deployments.remove(
        deployments.replace(object("web", "2"), deployment, new Author("bob", "", "")).orElseThrow(), ALICE);
    sets.remove(set);
    pods.remove(pod);
    pods.remove(evicted);
    deployments.create(object("web", "3"));

    assertEquals(List.of("same - -", "evicted system:apiserver -", "edited alice -", "pod system:apiserver web",
        "set system:apiserver web", "web alice -"),
        cells(query.state("default", then, _ -> true), "/name", "/next/user", "/next/cause/name"));
  }

  @Test
  void the_deletion_of_a_namespace_is_among_its_changes_and_causes_those_of_its_own_objects() {
    var namespaces = objects.of("namespaces");
    var namespace = namespaces.create(Yaml.object("{metadata: {name: default, uid: n1}}"));
    var pod = pods.create(object("a", "1"));
    var terminating = namespaces.replace(Yaml.object(
        "{metadata: {name: default, uid: n1, deletionTimestamp: '2026-01-01T00:00:00Z'}}"), namespace, ALICE);
    pods.remove(pod);
    namespaces.remove(terminating.orElseThrow());
    namespaces.create(Yaml.object("{metadata: {name: default, uid: n2}}"));
    namespaces.create(Yaml.object("{metadata: {name: other, uid: n3}}"));
    pods.remove(pods.create(object("b", "1")));

    assertEquals(List.of("b delete true -", "b create - -", "default create - -", "default delete - alice",
        "a delete true alice", "default update true -"),
        cells(query.changes("default", 0, 6), "/name", "/operation", "/deletionRequested", "/cause/user"));
  }

  @Test
  void an_undo_is_refused_if_changes_are_missing() {
    var changed = pods.replace(object("a", "2"), pods.create(object("a", "1")), ALICE).orElseThrow();
    assertUndoRefused("complete only since", objects.now());
    unrecorded.replace(object("a", "3"), changed);
    assertUndoRefused("was not kept", Instant.EPOCH);
  }

  @ParameterizedTest
  @CsvSource({"201, 1, too many changes", "20, 500000, more than 8 MiB"})
  void an_undo_that_is_too_large_is_refused(int count, int bytes, String cause) {
    for (int i = 0; i < count; i++) {
      pods.create(object("p" + i, "x".repeat(bytes)), ALICE);
    }
    assertUndoRefused(cause, Instant.EPOCH);
  }

  private void assertUndoRefused(String cause, Instant completeSince) {
    var refusal = assertThrows(Refusal.class, () -> query.undo()
        .planForUser("default", "alice", 0, () -> completeSince));
    assertTrue(refusal.text().contains(cause), refusal.text());
  }

  private static ObjectNode owned(String name, String owner) {
    var object = object(name, "1");
    Metadata.of(object).putArray("ownerReferences").addObject().put("uid", "uid-" + owner);
    return object;
  }

  private static List<String> cells(HistoryQuery.Result result, String... pointers) {
    return result.versions().stream().map(version -> Stream.of(pointers)
        .map(pointer -> version.json().at(pointer).asText("-")).collect(Collectors.joining(" "))).toList();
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
