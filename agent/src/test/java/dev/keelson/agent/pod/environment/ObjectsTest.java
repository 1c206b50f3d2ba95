package dev.keelson.agent.pod.environment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is left of a pod's objects while the API is away. */
@Timeout(60)
final class ObjectsTest {
  private static final ObjectNode POD = FakeApi.json("""
      {'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u'},
       'spec': {'runtimeClassName': 'r', 'imagePullSecrets': [{'name': 'pull'}],
         'initContainers': [{'envFrom': [{'configMapRef': {'name': 'config'}}]}],
         'containers': [{'env': [{'valueFrom': {'secretKeyRef': {'name': 'absent', 'optional': true}}}]}]}}""");

  private final FakeApi api = new FakeApi()
      .with(ResourceTypes.CONFIG_MAPS, "{'metadata': {'name': 'config', 'namespace': 'ns'}}")
      .with(ResourceTypes.SECRETS, "{'metadata': {'name': 'pull', 'namespace': 'ns'}}")
      .with(ResourceTypes.SERVICES, "{'metadata': {'name': 'web', 'namespace': 'ns'}}")
      .with(ResourceType.of(RuntimeClass.TYPE), "{'metadata': {'name': 'r'}}");
  private final ReferencedObjects objects = new ReferencedObjects(api);

  private void readManyOthers() throws InterruptedException {
    for (int i = 0; i < 1_000; i++) {
      assertEquals(Optional.empty(), objects.secret("other", "s" + i));
    }
  }

  @Test
  void everything_that_a_pod_needs_stays_known_until_it_is_released() throws InterruptedException {
    objects.pin(Pod.of(POD));
    api.away(true);
    assertFalse(objects.fetchMissing(Pod.of(POD)));
    api.away(false);
    assertTrue(objects.fetchMissing(Pod.of(POD)));
    readManyOthers();

    api.away(true);
    assertTrue(objects.configMap("ns", "config").isPresent());
    assertTrue(objects.secret("ns", "pull").isPresent());
    assertTrue(objects.object(RuntimeClass.TYPE, ObjectKey.of("r")).isPresent());
    assertEquals(Optional.empty(), objects.secret("ns", "absent"));
    assertEquals(1, objects.services("ns").size());

    objects.release("u");
    api.away(false);
    readManyOthers();
    api.away(true);
    assertThrows(Unreachable.class, () -> objects.secret("ns", "pull"));
  }

  @Test
  void a_request_that_is_never_answered_gives_way_to_the_known_version() throws InterruptedException {
    var answers = new Semaphore(1);
    var silent = new ReferencedObjects(new UnsupportedApi() {
      @Override
      public ObjectNode get(ResourceType type, ObjectKey key) {
        answers.acquireUninterruptibly();
        return api.get(type, key);
      }
    });
    assertTrue(silent.secret("ns", "pull").isPresent());
    assertTrue(silent.secret("ns", "pull").isPresent());
    answers.release();
  }
}
