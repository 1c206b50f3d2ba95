package dev.keelson.orchestrator.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PodReferencesTest {
  @ParameterizedTest
  @ValueSource(strings = {"cephfs", "cinder", "flexVolume", "iscsi", "rbd", "scaleIO", "storageos"})
  void a_volume_refers_to_its_credentials(String source) {
    var spec = Specs.spec("{'volumes': [{'%s': {'secretRef': {'name': 's'}}}]}".formatted(source));
    assertEquals(Set.of("s"), PodReferences.secrets(spec));
  }

  @Test
  void ephemeral_containers_and_azure_files_count() {
    var spec = Specs.spec("{'volumes': [{'azureFile': {'secretName': 'a'}}], 'ephemeralContainers':"
        + " [{'envFrom': [{'secretRef': {'name': 'b'}}, {'configMapRef': {'name': 'c'}}]}]}");
    assertEquals(Set.of("a", "b"), PodReferences.secrets(spec));
    assertEquals(Set.of("c"), PodReferences.configMaps(spec));
  }

  @ParameterizedTest
  @ValueSource(strings = {"secretName", "configMap", "clusterTrustBundle", "persistentVolumeClaim"})
  void a_key_of_a_map_is_no_reference(String key) {
    var spec = Specs.spec("{'volumes': [{'flexVolume': {'options': {'%s': 'a'}}}]}".formatted(key));
    assertEquals(Optional.empty(), PodReferences.first(spec));
  }
}
