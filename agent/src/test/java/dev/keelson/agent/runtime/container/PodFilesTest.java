package dev.keelson.agent.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.agent.runtime.cri.proto.ContainerMetadata;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PodFilesTest {
  @TempDir
  private Path directory;

  /** The file has a hole, and is larger than any array. */
  @Test
  void of_a_message_without_measure_the_end_is_reported() throws IOException {
    var message = Files.createDirectories(directory.resolve("u1/containers/c")).resolve("0");
    try (var file = new RandomAccessFile(message.toFile(), "rw")) {
      file.seek(3L << 30);
      file.write("out of money".getBytes(StandardCharsets.UTF_8));
    }
    var pod = Pod.of(FakeApi.json("{'metadata': {'uid': 'u1'}, 'spec': {'containers': [{'name': 'c'}]}}"));
    var files = new PodFiles(
        new RuntimeSettings(directory, directory, "n1", List.of("10.0.0.1"), "", "cluster.local", NodeResolvers.NONE,
            1 << 30, "fake", false, true));
    var said = files.terminationMessage(pod, pod.spec().containers().get(0), ContainerStatus.newBuilder()
        .setMetadata(ContainerMetadata.newBuilder().setName("c")).setExitCode(1).build());
    assertEquals(4_096, said.length());
    assertTrue(said.endsWith("out of money"));
  }

  @Test
  void the_messages_of_old_attempts_are_deleted() throws IOException {
    var pod = Pod.of(FakeApi.json("{'metadata': {'uid': 'u1'}, 'spec': {'containers': [{'name': 'c'}]}}"));
    var files = new PodFiles(
        new RuntimeSettings(directory, directory, "n1", List.of("10.0.0.1"), "", "cluster.local", NodeResolvers.NONE,
            1 << 30, "fake", false, true));
    for (int attempt = 0; attempt < 5; attempt++) {
      files.mounts(pod, pod.spec().containers().get(0), attempt, List.of());
    }
    try (var left = Files.list(directory.resolve("u1/containers/c"))) {
      assertEquals(List.of("3", "4"), left.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }
}
