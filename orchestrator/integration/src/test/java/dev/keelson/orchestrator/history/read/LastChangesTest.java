package dev.keelson.orchestrator.history.read;

import static dev.keelson.orchestrator.history.RecordedObjects.USUAL;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.MastersAuthorizer;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.history.RecordedObjects;
import dev.keelson.orchestrator.history.read.LastChanges.Category;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LastChangesTest {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
  private static final User ROOT = new User("root", "", List.of("system:masters"), Map.of());
  private static final String CONTROLLER = "system:serviceaccount:kube-system:some-controller";

  private final MemoryStore store = new MemoryStore(true);
  private final RecordedObjects objects = new RecordedObjects(store, USUAL);
  private final StoredObjects maps = objects.of("configmaps");
  private final Instant start = objects.begin();
  private final LastChanges changes =
      new LastChanges(store, USUAL, () -> REGISTRY, new Access(new MastersAuthorizer()), objects::now);

  @Test
  void it_is_the_newest_change_by_a_person_up_to_the_end_of_that_second() {
    var first = maps.create(object("a", "1"), by("alice"));
    var other = maps.create(object("b", "1"), by("alice"));
    objects.pass(Duration.ofMillis(10_900));
    var second = maps.replace(object("a", "2"), first, by("bob")).orElseThrow();
    maps.replace(object("a", "3"), second, new Author(CONTROLLER, "", "scale"));
    maps.create(object("unrelated", "1"), by("dave"));
    assertEquals("bob", author(ROOT, 60));

    objects.pass(Duration.ofSeconds(20));
    maps.remove(other, by("carol"));
    assertEquals(List.of("", "alice", "bob", "carol"),
        Stream.of(-2, 9, 10, 60).map(seconds -> author(ROOT, seconds)).toList());
  }

  @Test
  void a_deletion_outranks_later_changes_of_other_suspects_until_the_object_is_back() {
    maps.remove(maps.create(object("a", "1")), by("alice"));
    maps.create(object("b", "1"), by("bob"));
    assertEquals("alice", author(ROOT, 0));
    objects.pass(Duration.ofMillis(1));
    maps.create(object("a", "2"), by("carol"));
    assertEquals("carol", author(ROOT, 0));
  }

  @Test
  void what_is_missing_is_blamed_on_its_deletion_however_late() {
    var first = maps.create(object("a", "1"), by("alice"));
    objects.pass(Duration.ofMinutes(1));
    maps.remove(first, by("bob"));
    assertEquals("alice", author(ROOT, 0, Category.OTHER));
    assertEquals("bob", author(ROOT, 0, Category.ABSENCE));
  }

  @Test
  void of_a_controller_a_deletion_counts_but_no_bookkeeping() {
    var first = maps.create(object("a", "1"), by(CONTROLLER));
    assertEquals("", author(ROOT, 0));
    maps.remove(first, by(CONTROLLER));
    assertEquals(CONTROLLER, author(ROOT, 0));
  }

  @Test
  void what_one_user_has_loaded_is_not_shown_to_others_nor_after_the_history_was_deleted() {
    maps.create(object("a", "1"), by("alice"));
    assertEquals("alice", author(ROOT, 0));
    assertEquals("", author(new User("nobody", "", List.of(), Map.of()), 0));
    assertEquals("", author(new User("node", "", List.of("system:masters", "system:nodes"), Map.of()), 0));
    objects.pass(Duration.ofSeconds(1));
    store.deleteRange("/keelson/history/", "/keelson/history0");
    assertEquals("", author(ROOT, 0));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      metadata: {labels: {team: a}, generation: 2}                                        | alice | alice
      spec: {template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: t}}}} | alice | alice
      spec: {replicas: 3}                                                                 | bob   | alice
      spec: {replicas: 0}                                                                 | bob   | bob
      spec: {template: {metadata: {labels: {app: b}}}}                                    | bob   | bob
      """)
  void an_edit_that_breaks_nothing_is_not_blamed(String edit, String shortage, String other) throws IOException {
    var deployments = objects.of("deployments");
    var stored = deployments.create(object("a", "1"), by("alice"));
    var suspects = List.of(new ObjectName("apps", "deployments", "default", "a"));
    var problems = List.of(new LastChanges.Problem(suspects, Optional.of(start), Category.SHORTAGE),
        new LastChanges.Problem(suspects, Optional.of(start), Category.OTHER),
        new LastChanges.Problem(suspects, Optional.empty(), Category.SHORTAGE));
    for (var step : List.of(Map.entry("bob", edit), Map.entry("carol", "metadata: {annotations: {note: b}}"))) {
      ObjectNode edited = new ObjectMapper().readerForUpdating(stored.deepCopy()).readValue(Yaml.node(step.getValue()));
      stored = deployments.replace(edited, stored, by(step.getKey())).orElseThrow();
      assertEquals(List.of(shortage, other, other),
          changes.before(ROOT, problems).stream().map(change -> change.orElseThrow().path("user").asText()).toList());
    }
  }

  private static ObjectNode object(String name, String value) {
    var object = RecordedObjects.object(name, value);
    object.putObject("data").put("value", value);
    return object;
  }

  private String author(User user, int beganSeconds) {
    return author(user, beganSeconds, Category.OTHER);
  }

  private String author(User user, int beganSeconds, Category nature) {
    var suspects = Stream.of("a", "b").map(name -> new ObjectName("", "configmaps", "default", name)).toList();
    var problem = new LastChanges.Problem(suspects, Optional.of(start.plusSeconds(beganSeconds)), nature);
    return changes.before(user, List.of(problem)).getFirst().map(change -> change.path("user").asText()).orElse("");
  }

  private static Author by(String user) {
    return new Author(user, "", "");
  }
}
