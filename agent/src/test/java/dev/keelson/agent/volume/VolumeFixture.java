package dev.keelson.agent.volume;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A node with one pod, whose volume {@code v} its container has at {@code /v}. */
final class VolumeFixture {
  static final Instant START = Instant.parse("2026-11-20T10:23:02.123456789Z");
  static final Duration PATIENCE = Duration.ofMinutes(1);

  final FakeApi api = new FakeApi().with(ResourceTypes.CONFIG_MAPS,
      "{'metadata': {'name': 'm', 'namespace': 'ns'}, 'data': {'colour': 'blue', 'size': '3'}}");
  final FakeLinux linux = new FakeLinux();
  final List<String> events = new ArrayList<>();
  final Readiness readiness = new Readiness();
  final Path pods;
  final PluginDirectories plugins;

  /** Something of the node that is not the pod's. */
  final Path elsewhere;

  final Volumes volumes;
  volatile Instant now = START;

  VolumeFixture(Path directory) throws IOException {
    pods = Files.createDirectory(directory.toRealPath().resolve("pods"));
    plugins = new PluginDirectories(directory.toRealPath());
    elsewhere = Files.createDirectory(directory.toRealPath().resolve("elsewhere"));
    volumes = restarted();
    volumes.reportTo((_, _, reason, message) -> events.add(reason + ": " + message), readiness.part("volumes"));
  }

  /** As a new agent finds them. */
  Volumes restarted() throws IOException {
    return new Volumes(pods, api, "n1", 1 << 30, () -> now, linux, plugins);
  }

  static ObjectNode pod(String volume) {
    return FakeApi.json("""
        {'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u1', 'labels': {'a': 'b', 'c': 'd \\\\ e'}},
         'spec': {'serviceAccountName': 'robot', 'volumes': [%s],
          'containers': [{'name': 'c', 'volumeMounts': [{'name': 'v', 'mountPath': '/v'}]}]}}""".formatted(volume));
  }

  MountPoint mounted(ObjectNode pod) throws VolumeFailure, InterruptedException {
    volumes.prepare(Pod.of(pod));
    return volumes.mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of("NAME", "p-0", "EMPTY", ""))
        .getFirst();
  }

  Path place(ObjectNode pod) throws VolumeFailure, InterruptedException {
    return Path.of(mounted(pod).hostPath());
  }

  Path place(String volume) throws VolumeFailure, InterruptedException {
    return place(pod(volume));
  }

  /** Why the pod does not start. */
  String refusal(ObjectNode pod) {
    return assertThrows(VolumeFailure.class, () -> mounted(pod)).text();
  }

  static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
