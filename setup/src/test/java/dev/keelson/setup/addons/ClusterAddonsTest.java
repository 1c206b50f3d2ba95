package dev.keelson.setup.addons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.setup.addons.ClusterAddons.State;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class ClusterAddonsTest {
  private static final Addon REGISTRY = Addon.named("registry");
  private static final List<String> DATA = List.of("Namespace", "PersistentVolumeClaim");
  private static final List<String> EVERYTHING = List.of("Deployment", "Namespace", "PersistentVolumeClaim", "Service");

  private final FakeApi api = new FakeApi();
  private final ClusterAddons addons = new ClusterAddons(new RestClient(api), InstantSource.fixed(Instant.EPOCH));

  private void enable() throws InterruptedException {
    addons.enable(REGISTRY, Duration.ZERO);
  }

  private void disable(boolean wipe) throws InterruptedException {
    addons.disable(REGISTRY, wipe, Duration.ZERO);
  }

  private void assertCluster(State state, List<String> kinds) {
    assertEquals(kinds, api.kinds());
    assertEquals(state, addons.state(REGISTRY));
  }

  private static void assertError(String phrase, Executable command) {
    var message = String.valueOf(assertThrows(UserError.class, command).getMessage());
    assertTrue(message.contains(phrase), message);
  }

  @Test
  void every_addon_has_its_own_namespace_and_pinned_images() {
    for (var addon : Addon.ALL) {
      var objects = addon.objects();
      assertEquals("Namespace " + addon.namespace(), objects.getFirst().toString());
      objects.stream().skip(1).forEach(object -> assertEquals(addon.namespace(), object.key().namespace()));
      addon.images().forEach(image -> assertTrue(image.matches(".+:v?\\d+\\.\\d+\\.\\d+"), image));
    }
    assertEquals(List.of("registry:2.8.3"), REGISTRY.images());
  }

  @Test
  void data_is_kept_until_it_is_wiped() throws InterruptedException {
    assertCluster(State.DISABLED, List.of());
    enable();
    enable();
    assertCluster(State.ENABLED, EVERYTHING);
    disable(false);
    disable(false);
    assertCluster(State.DISABLED_WITH_DATA, DATA);
    disable(true);
    assertCluster(State.DISABLED, List.of());
  }

  @Test
  void a_users_object_of_the_same_name_is_neither_changed_nor_deleted() throws InterruptedException {
    api.objects.put("/api/v1/namespaces/keelson-registry",
        Yaml.object("{kind: Namespace, metadata: {name: keelson-registry}}"));
    assertError("Namespace keelson-registry exists and does not belong to the add-on", this::enable);
    disable(true);
    assertCluster(State.DISABLED, List.of("Namespace"));
  }

  @Test
  void a_rejected_object_rolls_back_only_what_was_created() throws InterruptedException {
    api.invalidKind = "Deployment";
    assertError("cannot enable registry: Deployment is invalid", this::enable);
    assertCluster(State.DISABLED, List.of());

    api.invalidKind = "";
    enable();
    disable(false);
    api.invalidKind = "Deployment";
    assertError("cannot enable registry: Deployment is invalid", this::enable);
    assertCluster(State.DISABLED_WITH_DATA, DATA);
  }

  @Test
  void a_claim_that_would_get_no_volume_is_not_left_behind() {
    api.hasDefaultClass = false;
    assertError("the cluster has no default storage class", this::enable);
    assertCluster(State.DISABLED, List.of());
  }

  @Test
  void an_interrupted_installation_is_completed_by_the_next() throws InterruptedException {
    api.unansweredKind = "Deployment";
    assertThrows(Unreachable.class, this::enable);
    assertEquals(State.NOT_READY, addons.state(REGISTRY));
    api.unansweredKind = "";
    enable();
    assertCluster(State.ENABLED, EVERYTHING);
  }

  @Test
  void a_timeout_names_the_problem_of_the_pod() {
    api.status = "{observedGeneration: 1, replicas: 1, updatedReplicas: 1}";
    api.pods = "[{metadata: {name: r}, status: {conditions: [{status: 'False', reason: ContainersNotReady}],"
        + " containerStatuses: [{state: {waiting: {reason: ErrImagePull, message: no route}}}]}}]";
    assertError("(pod r: ErrImagePull: no route); its pods need the images registry:2.8.3", this::enable);
    assertCluster(State.NOT_READY, EVERYTHING);

    api.pods = "[{metadata: {name: r}, status: {conditions: [{status: 'False', reason: Unschedulable}]}}]";
    assertError("(pod r: Unschedulable)", this::enable);
  }

  @Test
  void the_status_of_an_earlier_generation_does_not_count() {
    api.status = "{observedGeneration: 0, replicas: 1, updatedReplicas: 1, availableReplicas: 1}";
    assertError("is installed, but not ready", this::enable);
  }

  @Test
  void nothing_is_applied_while_objects_are_being_deleted() throws InterruptedException {
    enable();
    api.finishesDeletions = false;
    assertError("are still being deleted", () -> disable(false));
    assertError("are still being deleted", this::enable);
    assertCluster(State.NOT_READY, EVERYTHING);
  }
}
