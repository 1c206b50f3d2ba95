package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.garbage.GarbageController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;

/** The garbage collector with old news and lost requests: it takes nobody who has a living owner. */
final class GarbageStormTest {
  private static final int OBJECTS = 30;
  private static final int DELETIONS = 10;
  private static final int STEPS_BETWEEN = 15;

  @TempDir
  private Path directory;

  @Seeds(1)
  void only_those_go_whose_owners_are_gone(long seed) throws InterruptedException {
    var random = new SplittableRandom(seed);
    try (var api = SimulatedApi.start(directory);
        var storm = new Storm(api, seed, ResourceTypes.CONFIG_MAPS)) {
      var client = api.admin();
      Map<String, Set<String>> owners = new HashMap<>();
      List<ObjectNode> made = new ArrayList<>();
      for (int i = 0; i < OBJECTS; i++) {
        var chosen = new LinkedHashSet<ObjectNode>();
        for (int n = random.nextInt(3); n > 0 && !made.isEmpty(); n--) {
          chosen.add(made.get(random.nextInt(made.size())));
        }
        made.add(make(client, "o" + i, chosen));
        owners.put("o" + i, chosen.stream().map(Metadata::name).collect(Collectors.toSet()));
      }
      storm.run(GarbageController::new);
      for (int i = 0; i < DELETIONS; i++) {
        var name = "o" + random.nextInt(OBJECTS);
        delete(client, name, random.nextBoolean() ? Deletion.foreground() : Deletion.background());
        owners.remove(name);
        sweep(owners);
        for (int step = 0; step < STEPS_BETWEEN; step++) {
          storm.step();
          assertTrue(names(client).containsAll(owners.keySet()), "one too many was deleted");
        }
      }
      storm.calm(owners.keySet() + " are left", () -> { }, () -> names(client).equals(owners.keySet()));
    }
  }

  private static ObjectNode make(ApiClient client, String name, Set<ObjectNode> owners) {
    var references = owners.stream().map(owner -> "{apiVersion: v1, kind: ConfigMap, name: %s, uid: %s}".formatted(
        Metadata.name(owner), Metadata.uid(owner))).collect(Collectors.joining(", "));
    return client.create(ResourceTypes.CONFIG_MAPS, "default", Yaml.object(
        "metadata: {name: %s, labels: {test: storm}, ownerReferences: [%s]}".formatted(name, references)));
  }

  private static Set<String> names(ApiClient client) {
    return client.list(ResourceTypes.CONFIG_MAPS, new Selection("default", "test=storm", "")).items().stream()
        .map(Metadata::name).collect(Collectors.toSet());
  }

  private static void delete(ApiClient client, String name, Deletion deletion) {
    try {
      client.delete(ResourceTypes.CONFIG_MAPS, new ObjectKey("default", name), deletion);
    } catch (Refusal gone) {
      assertEquals(404, gone.code());
    }
  }

  /** The oracle: whoever had owners, of whom none is left, goes; until nothing changes. */
  private static void sweep(Map<String, Set<String>> owners) {
    boolean found = true;
    while (found) {
      found = owners.entrySet().removeIf(each -> !each.getValue().isEmpty()
          && each.getValue().stream().noneMatch(owners::containsKey));
    }
  }
}
