package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.authz.Aggregation;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.PolicyRule;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that starts on the store of a running cluster. */
final class RestartLiveTest {
  private static final String ROLES = "/registry/clusterroles/";

  @TempDir Path directory;
  private final MemoryStore store = new MemoryStore(true);

  @Test
  void a_start_leaves_aggregated_roles_as_they_are() {
    try (var first = start()) {
      letViewersRead(first, "apples");
    }
    long restart = store.currentRevision();
    try (var second = start()) {
      // The server aggregates this role only after all that it has found at its start.
      letViewersRead(second, "pears");
    }
    assertEquals(List.of(ROLES + "pears", ROLES + "view", ROLES + "edit", ROLES + "admin"),
        store.history(restart).stream().map(MemoryStore.Step::key).filter(key -> key.startsWith(ROLES)).toList());
  }

  private LiveApi start() {
    return LiveApi.start(directory, store, Clock.systemUTC(), new SecureRandom());
  }

  /** Returns when the rule has reached the role admin, through view and edit. */
  private static void letViewersRead(LiveApi api, String resource) {
    var rule = PolicyRule.empty().setApiGroups(List.of("")).setResources(List.of(resource)).setVerbs(List.of("get"));
    var role = ClusterRole.create().setRules(List.of(rule));
    role.editMetadata().setName(resource).editLabels().put(Aggregation.LABEL_PREFIX + "view", "true");
    api.admin().create(ClusterRole.TYPE, "", role);
    var patience = new Patience();
    while (!api.admin().get(ClusterRole.TYPE, ObjectKey.of("admin")).rules().contains(rule)) {
      assertTrue(patience.lasts(), () -> "admin may not read " + resource);
    }
  }
}
