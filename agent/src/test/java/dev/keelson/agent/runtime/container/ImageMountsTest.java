package dev.keelson.agent.runtime.container;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.agent.volume.MountPoint.ImageSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ImageMountsTest {
  private static void check(String runtime, String version, String subPath) throws ConfigFailure {
    ImageMounts.requireSupport(VersionResponse.newBuilder().setRuntimeName(runtime).setRuntimeVersion(version).build(),
        new ImageSource("i", subPath));
  }

  @ParameterizedTest
  @CsvSource({"1.6.20~ds1, '', 2.1", "v1.7.27, '', 2.1", "v2.0.5, '', 2.1", "2.1.9+unknown, etc, 2.2"})
  void a_containerd_that_would_drop_a_field_is_refused(String version, String subPath, String needed) {
    var refusal = assertThrows(ConfigFailure.class, () -> check("containerd", version, subPath)).text();
    assertTrue(refusal.endsWith("use containerd " + needed + " or later"), refusal);
  }

  @ParameterizedTest
  @CsvSource({"containerd, v2.1.0, ''", "containerd, v2.10.1, etc", "containerd, 3.0.0, etc", "cri-o, 1.33.0, etc"})
  void other_runtimes_get_the_mount(String runtime, String version, String subPath) {
    assertDoesNotThrow(() -> check(runtime, version, subPath));
  }
}
