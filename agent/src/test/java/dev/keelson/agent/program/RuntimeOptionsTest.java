package dev.keelson.agent.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.runtime.gc.GarbageCollectionSettings;
import dev.keelson.agent.runtime.gc.ImageGcThresholds;
import dev.keelson.agent.runtime.gc.ImageLifetime;
import dev.keelson.agent.runtime.gc.LogRotation;
import dev.keelson.orchestrator.types.kubelet.v1beta1.KubeletConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class RuntimeOptionsTest {
  private static RuntimeOptions parse(String... flags) {
    var options = CommandLine.populateCommand(new RuntimeOptions(), flags);
    options.validate();
    return options;
  }

  @Test
  void the_defaults_are_kubelets() {
    var configuration = FakeApi.json("{}");
    parse().describe(KubeletConfiguration.of(configuration));
    assertEquals(FakeApi.json("{'seccompDefault': false, 'imageGCHighThresholdPercent': 85,"
        + " 'imageGCLowThresholdPercent': 80, 'imageMinimumGCAge': '2m0s', 'imageMaximumGCAge': '0s',"
        + " 'imagePullCredentialsVerificationPolicy': 'NeverVerifyPreloadedImages',"
        + " 'containerLogMaxSize': '10Mi', 'containerLogMaxFiles': 5}"), configuration);
  }

  @Test
  void the_flags_reach_the_garbage_collector() {
    var path = Path.of("/x");
    var options = parse("--seccomp-default=true", "--image-gc-high-threshold=70", "--image-gc-low-threshold=0",
        "--minimum-image-ttl-duration=0", "--image-maximum-gc-age=1h30m", "--container-log-max-size=1Ki",
        "--container-log-max-files=2", "--image-pull-credentials-verification-policy=NeverVerify");
    assertEquals(new GarbageCollectionSettings(new LogRotation(1_024, 2), new ImageGcThresholds(70, 0),
        new ImageLifetime(Duration.ZERO, Duration.ofMinutes(90)), path, path), options.gcSettings(path, path));
    assertTrue(options.seccompDefault() && !options.verifiesPulls());
  }

  @ParameterizedTest
  @CsvSource({"--image-gc-high-threshold=101, from 0 to 100", "--image-gc-low-threshold=50%, without a percent sign",
      "--image-gc-high-threshold=70, --image-gc-low-threshold (80) must be less", "--image-maximum-gc-age=7d, 168h",
      "--image-maximum-gc-age=1m, must be greater than --minimum-image-ttl-duration (2m0s)",
      "--minimum-image-ttl-duration=-1s, give a duration", "--container-log-max-size=10MB, 10Mi",
      "--container-log-max-size=10m, 10Mi", "--container-log-max-size=0, 10Mi",
      "--container-log-max-files=1, at least 2", "--image-pull-credentials-verification-policy=Always, NeverVerify"})
  void a_wrong_value_is_refused_with_the_remedy(String flag, String remedy) {
    var message = String.valueOf(assertThrows(RuntimeException.class, () -> parse(flag)).getMessage());
    assertTrue(message.contains(remedy) && message.contains(flag.substring(0, flag.indexOf('='))), message);
  }
}
