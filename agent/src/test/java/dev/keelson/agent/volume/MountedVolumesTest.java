package dev.keelson.agent.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.base.file.Mount;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With the machine's own kernel, where it lets us mount; elsewhere it is looked at that the refusal says why. */
final class MountedVolumesTest {
  private final FakeApi api = new FakeApi()
      .with(ResourceTypes.SECRETS, "{'metadata': {'name': 's', 'namespace': 'ns'}, 'data': {'word': 'b3Blbg=='}}");
  private final NativeLinux linux = new NativeLinux();
  private Path top = Path.of("/");
  private Path data = Path.of("/");

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    top = made.toRealPath();
    data = Files.createDirectory(top.resolve("data"));
    Files.writeString(data.resolve("precious"), "x");
  }

  @AfterEach
  void unmount() throws IOException {
    new Mounting(linux).unmountAll(top);
  }

  /** As an agent that was started just now. */
  private Volumes volumes() throws IOException {
    Files.createDirectories(top.resolve("pods"));
    return new Volumes(top.resolve("pods"), api, "n1", 1 << 30, () -> Instant.EPOCH, linux, new PluginDirectories(top));
  }

  private ObjectNode pod() {
    return FakeApi.json("""
        {'metadata': {'name': 'p', 'namespace': 'ns', 'uid': 'u1'},
         'spec': {'volumes': [
            {'name': 'secret', 'secret': {'secretName': 's'}},
            {'name': 'memory', 'emptyDir': {'medium': 'Memory', 'sizeLimit': '64Ki'}},
            {'name': 'host', 'hostPath': {'path': '%s'}}],
          'containers': [{'name': 'c', 'volumeMounts': [
            {'name': 'secret', 'mountPath': '/secret'},
            {'name': 'memory', 'mountPath': '/memory'},
            {'name': 'host', 'mountPath': '/file', 'subPath': 'precious'},
            {'name': 'host', 'mountPath': '/made', 'subPath': 'made/deep'}]}]}}""".formatted(data));
  }

  @Test
  void what_is_mounted_for_a_pod_goes_with_it_and_data_stays() throws Exception {
    var pod = pod();
    if (!Privilege.mounts()) {
      var refusal = assertThrows(VolumeFailure.class, () -> volumes().prepare(Pod.of(pod))).text();
      assertTrue(refusal.startsWith("MountVolume.SetUp failed for volume \"secret\" : cannot mount"), refusal);
      assertTrue(refusal.endsWith("the agent has to run as root"), refusal);
      abort("mounting needs CAP_SYS_ADMIN");
    }
    volumes().prepare(Pod.of(pod));
    var places = volumes().mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of()).stream()
        .map(mount -> Path.of(mount.hostPath())).toList();
    assertEquals("open", Files.readString(places.get(0).resolve("word")));
    assertEquals("x", Files.readString(places.get(2)));
    Files.writeString(places.get(3).resolve("written"), "y");
    assertEquals("y", Files.readString(data.resolve("made/deep/written")));
    assertEquals(List.of("tmpfs", "tmpfs"), mounts().stream().map(Mount::type).filter("tmpfs"::equals).toList());
    assertEquals(4, mounts().size());
    var footprint = volumes().footprint("u1");
    OddTrees.fill(places.get(1).resolve("in-memory"), 32 << 10);
    OddTrees.fill(places.get(3).resolve("of-the-node"), 32 << 10);
    assertEquals(footprint, volumes().footprint("u1"));

    volumes().remove("u1");
    assertEquals(List.of(), mounts());
    assertFalse(Files.exists(top.resolve("pods/u1")));
    assertEquals("x", Files.readString(data.resolve("precious")));
    assertEquals("y", Files.readString(data.resolve("made/deep/written")));
  }

  @Test
  void a_part_whose_name_is_not_text_hinders_nothing() throws Exception {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var odd = Files.createDirectory(OddTrees.named(data, "caf%E9%0D"));
    Files.createSymbolicLink(data.resolve("made"), odd.getFileName());
    var pod = pod();
    volumes().prepare(Pod.of(pod));
    volumes().mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of());
    volumes().prepare(Pod.of(pod));
    assertEquals(4, mounts().size());
    volumes().remove("u1");
    assertEquals(List.of(), mounts());
    assertTrue(Files.isDirectory(odd.resolve("deep")));
  }

  @Test
  void a_mounted_directory_of_a_secret_keeps_its_files_and_has_mount_points() throws Exception {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var pod = pod();
    pod.withArray("/spec/volumes/0/secret/items").addObject().put("key", "word").put("path", "part/word");
    pod.withObject("/spec/containers/0/volumeMounts/0").put("subPath", "part");
    pod.withObject("/spec/containers/0/volumeMounts/1").put("mountPath", "/secret/memory");
    var volumes = volumes();
    volumes.prepare(Pod.of(pod));
    var part = Path.of(volumes.mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of()).getFirst()
        .hostPath());
    for (var word : List.of("YQ==", "Yg==")) {
      api.with(ResourceTypes.SECRETS,
          "{'metadata': {'name': 's', 'namespace': 'ns'}, 'data': {'word': '" + word + "'}}");
      volumes.updateAll(VolumeFixture.PATIENCE);
    }
    assertEquals("open", Files.readString(part.resolve("word")));
    assertTrue(Files.isDirectory(part.resolve("memory")));
    try (var names = Files.list(top.resolve("pods/u1/volumes/kubernetes.io~secret/secret"))) {
      assertEquals(2, names.filter(name -> name.toString().contains("..1970")).count(), "the mounted and the current");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_part_that_is_moved_too_deep_for_runc_leaves_the_mount_table(boolean restarts) throws Exception {
    assumeTrue(Privilege.mounts(), "mounting needs CAP_SYS_ADMIN");
    var pod = pod();
    var volumes = volumes();
    volumes.prepare(Pod.of(pod));
    volumes.mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of());
    if (restarts) {
      volumes = volumes();
      volumes.prepare(Pod.of(pod));
    }
    var made = data.resolve("made");
    for (int i = 0; i < 300; i++) {
      Files.move(made, Files.createDirectory(data.resolve("next")).resolve("x".repeat(250)));
      Files.move(data.resolve("next"), made);
    }
    try {
      assertEquals(64 << 10, mounts().getLast().root().toString().length());
      volumes.prepare(Pod.of(pod));
      assertEquals(3, mounts().size());
    } finally {
      Removal.deleteTree(made);
    }
  }

  private List<Mount> mounts() throws IOException {
    return linux.mounts().stream().filter(mount -> mount.target().startsWith(top)).toList();
  }
}
