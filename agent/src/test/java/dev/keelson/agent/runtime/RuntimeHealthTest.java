package dev.keelson.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.node.HandlerFeatures;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.proto.RuntimeStatus;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RuntimeHealthTest {
  @TempDir
  private Path directory;

  static StatusResponse failing(String type, String reason, String message) {
    var status = RuntimeStatus.newBuilder();
    Stream.of("RuntimeReady", "NetworkReady").filter(other -> !other.equals(type))
        .forEach(other -> status.addConditionsBuilder().setType(other).setStatus(true));
    status.addConditionsBuilder().setType(type).setReason(reason).setMessage(message);
    return StatusResponse.newBuilder().setStatus(status).build();
  }

  private <T> T read(StatusResponse status, Function<RuntimeHealth, T> question) throws IOException {
    var socket = Files.createTempDirectory(directory, "").resolve("s");
    try (var runtime = new FakeRuntime(socket, 1, 0); var cri = Cri.open(socket)) {
      runtime.report(status);
      return question.apply(RuntimeHealth.open(cri, Set::of, new Readiness()));
    }
  }

  @Test
  void a_deprecation_warning_leaves_the_node_ready() throws IOException {
    assertEquals(List.of(), read(failing("ContainerdHasNoDeprecationWarnings", "ContainerdHasDeprecationWarnings",
        "{\"io.containerd.deprecation/cri-registry-configs\":\"deprecated\"}"), RuntimeHealth::problems));
  }

  @Test
  void runtime_and_network_decide_whether_the_node_is_ready() throws IOException {
    assertEquals(List.of("container runtime not ready: RuntimeReady=false reason:R message:m"),
        read(failing("RuntimeReady", "R", "m"), RuntimeHealth::problems));
    assertEquals(List.of("container runtime network not ready: NetworkReady=false reason:R message:m"),
        read(failing("NetworkReady", "R", "m"), RuntimeHealth::problems));
  }

  @Test
  void handlers_are_reported_with_their_features() throws IOException {
    var status = StatusResponse.newBuilder();
    status.addRuntimeHandlersBuilder().setName("runsc");
    status.addRuntimeHandlersBuilder().setName("").getFeaturesBuilder().setRecursiveReadOnlyMounts(true);
    assertEquals(List.of(new HandlerFeatures("", true, false), new HandlerFeatures("runsc", false, false)),
        read(status.build(), RuntimeHealth::runtimeHandlers));
  }

  @Test
  void handlers_of_containerd_1_come_from_its_configuration() throws IOException {
    var status = StatusResponse.newBuilder()
        .putInfo("config", "{\"containerd\": {\"runtimes\": {\"runc\": {}, \"kata\": {}}}}").build();
    assertEquals(List.of("", "kata", "runc"),
        read(status, RuntimeHealth::runtimeHandlers).stream().map(HandlerFeatures::name).toList());
  }
}
