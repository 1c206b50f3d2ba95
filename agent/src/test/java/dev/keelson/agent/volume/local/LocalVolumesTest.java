package dev.keelson.agent.volume.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class LocalVolumesTest {
  private static final String CLAIM = """
      {'metadata': {'name': '%s', 'namespace': 'ns', 'uid': '%s', 'annotations': {
        'volume.kubernetes.io/storage-provisioner': 'local.keelson.dev', 'volume.kubernetes.io/selected-node': 'n1'}},
       'spec': {'storageClassName': 'local'}}""";

  /**
   * There are more bad claims than workers. A uid with a zero byte makes {@code Path} throw an unchecked
   * exception.
   */
  @Test
  @Timeout(120)
  void claims_that_fail_unexpectedly_get_events_and_stop_no_other(@TempDir Path directory) throws InterruptedException {
    var reader = new MemoryApi();
    var events = new LinkedBlockingQueue<String>();
    var api = new FakeApi();
    var homes = new VolumeHomes(directory);
    var provisioner = new Provisioner(api, api, "n1", homes, new CapacityPublisher(api, Optional::empty, homes),
        (about, _, reason, _) -> events.add(ObjectKey.of(about).name() + " " + reason));
    provisioner.ensureStorageClass();
    try (var _ = new LocalVolumes(reader, provisioner, InstantSource.system(), new Random(1))) {
      var expected = new HashSet<String>();
      for (int i = 0; i < 8; i++) {
        reader.put(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, FakeApi.json(CLAIM.formatted("bad" + i, "\\u0000")));
        expected.add("bad" + i + " ProvisioningFailed");
      }
      while (!expected.isEmpty()) {
        expected.remove(events.take());
      }
      reader.put(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, FakeApi.json(CLAIM.formatted("good", "c1")));
      var event = events.take();
      while (event.startsWith("bad")) {
        event = events.take();
      }
      assertEquals("good ProvisioningSucceeded", event);
    }
  }
}
