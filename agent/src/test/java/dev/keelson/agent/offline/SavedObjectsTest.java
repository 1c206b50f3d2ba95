package dev.keelson.agent.offline;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SavedObjectsTest {
  private static final SavedKey LOGIN = new SavedKey("Secret", "default", "login");
  private static final SavedKey LARGE = new SavedKey("Secret", "default", "large");
  private static final SavedKey TOKEN = new SavedKey("TokenRequest", "u", "api");

  private final SavedObjects saved = new SavedObjects("n1");

  @BeforeEach
  void listEverything() {
    SavedObjects.REQUIRED.forEach(type -> saved.replace(type, List.of()));
    saved.put(ResourceTypes.NODES, node(1));
    saved.put(ResourceTypes.PODS, Yaml.object("metadata: {namespace: default, name: plain, uid: v}"));
    saved.put(ResourceTypes.PODS, Yaml.object("""
        metadata: {namespace: default, name: p, uid: u}
        spec: {imagePullSecrets: [{name: login}, {name: large}]}"""));
    saved.putReference(LOGIN, new byte[] {1});
    saved.putReference(TOKEN, new byte[] {1});
    assertTrue(written().containsAll(List.of(LOGIN, TOKEN)));
  }

  /** Frozen, as a watch delivers it. */
  private static ObjectNode node(int beat) {
    return FrozenTrees.freeze(Yaml.object("""
        metadata: {name: n1, resourceVersion: "%1$d"}
        status: {conditions: [{type: Ready, lastHeartbeatTime: "2026-01-01T00:0%1$d:00Z"}]}""".formatted(beat)));
  }

  private Set<SavedKey> written() {
    return saved.takeChange().orElseThrow().keySet();
  }

  @Test
  void an_idle_node_writes_nothing() {
    saved.put(ResourceTypes.NODES, node(2));
    saved.replace(ResourceTypes.NODES, List.of(node(3)));
    saved.putReference(LOGIN, new byte[] {1});
    saved.putReference(TOKEN, new byte[] {2});
    saved.putReference(new SavedKey("Secret", "default", "unused"), new byte[] {1});
    assertEquals(Optional.empty(), saved.takeChange());
    saved.putReference(LOGIN, new byte[] {2});
    assertArrayEquals(new byte[] {2}, saved.takeChange().orElseThrow().get(LOGIN));
  }

  @Test
  void secrets_and_tokens_go_with_their_pod_and_everything_with_the_node() {
    saved.remove(new SavedKey("Pod", "default", "p"));
    assertEquals(List.of("plain"),
        written().stream().filter(key -> !key.namespace().isEmpty()).map(SavedKey::name).toList());
    saved.remove(new SavedKey("Node", "", "n1"));
    assertEquals(Set.of(), written());
  }

  @Test
  void a_small_object_displaces_a_large_one_for_good() {
    var large = new byte[SavedObjects.BYTES_MAX - 10];
    saved.putReference(LARGE, large);
    assertTrue(written().contains(LARGE));
    saved.putReference(LOGIN, new byte[100]);
    assertFalse(written().contains(LARGE));
    saved.putReference(LARGE, large);
    assertEquals(Optional.empty(), saved.takeChange());
    assertTrue(saved.knows(LOGIN));
  }

  @Test
  void a_state_that_would_lack_a_policy_is_not_kept() {
    var policy = NetworkPolicy.create();
    policy.editMetadata().setName("large").editAnnotations().put("text", "x".repeat(SavedObjects.BYTES_MAX));
    saved.replace(ResourceTypes.NETWORK_POLICIES, List.of(policy.tree()));
    assertEquals(Set.of(), written());
  }
}
