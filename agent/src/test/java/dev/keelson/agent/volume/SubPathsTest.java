package dev.keelson.agent.volume;

import static dev.keelson.agent.volume.VolumeFixture.mode;
import static dev.keelson.agent.volume.VolumeFixture.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SubPathsTest {
  private VolumeFixture stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = new VolumeFixture(directory);
  }

  private static ObjectNode part(String volume, String field, String part) {
    var pod = pod(volume);
    ((ObjectNode) pod.at("/spec/containers/0/volumeMounts/0")).put(field, part);
    return pod;
  }

  @Test
  void a_part_of_a_volume_is_made_and_shown() throws Exception {
    var pod = part("{'name': 'v', 'emptyDir': {}}", "subPathExpr", "logs/$(NAME)");
    var target = stage.pods.resolve("u1/volume-subpaths/v/c/0");
    assertEquals(target, stage.place(pod));
    assertEquals(target, stage.place(pod));
    var source = stage.pods.resolve("u1/volumes/kubernetes.io~empty-dir/v/logs/p-0");
    assertEquals("rwxrwxrwx", mode(source));
    assertEquals(List.of(source), stage.linux.mounts().stream().map(mount -> mount.root()).toList());
    stage.volumes.remove("u1");
    assertEquals(List.of(), stage.linux.mounts());
  }

  @Test
  void a_part_may_be_a_file() throws Exception {
    var place = stage.place(part("{'name': 'v', 'configMap': {'name': 'm'}}", "subPath", "colour"));
    assertTrue(Files.isRegularFile(place));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'configMap': {'name': 'm'}", "'configMap': {'name': 'absent', 'optional': true}",
      "'secret': {'secretName': 'absent', 'optional': true}", "'projected': {'sources': []}", "'downwardAPI': {}"})
  void a_key_that_is_absent_is_an_empty_directory(String source) throws Exception {
    var mounted = stage.mounted(part("{'name': 'v', " + source + "}", "subPath", "some/none"));
    assertTrue(mounted.readOnly());
    try (var files = Files.list(Path.of(mounted.hostPath()))) {
      assertEquals(0, files.count());
    }
  }

  @Test
  void a_key_that_comes_later_is_there_at_the_next_start() throws Exception {
    var pod = part("{'name': 'v', 'configMap': {'name': 'late', 'optional': true}}", "subPath", "key");
    assertTrue(Files.isDirectory(stage.place(pod)));
    stage.api.with(ResourceTypes.CONFIG_MAPS,
        "{'metadata': {'name': 'late', 'namespace': 'ns'}, 'data': {'key': 'x'}}");
    assertTrue(Files.isRegularFile(stage.place(pod)));
  }

  @ParameterizedTest
  @CsvSource({"out", "out/deeper", "..", "/", "a/../b"})
  void a_part_never_leads_out(String part) throws Exception {
    var place = stage.place(pod("{'name': 'v', 'emptyDir': {}}"));
    Files.createSymbolicLink(place.resolve("out"), stage.elsewhere);
    var refusal = stage.refusal(part("{'name': 'v', 'emptyDir': {}}", "subPath", part));
    assertTrue(refusal.contains("leads out of the volume"), refusal);
    try (var files = Files.list(stage.elsewhere)) {
      assertEquals(0, files.count());
    }
  }

  @Test
  void a_variable_that_is_missing_is_no_part() {
    var refusal = stage.refusal(part("{'name': 'v', 'emptyDir': {}}", "subPathExpr", "$(NONE)/x"));
    assertTrue(refusal.endsWith("missing value for \"NONE\" in $(NONE)/x"), refusal);
    refusal = stage.refusal(part("{'name': 'v', 'emptyDir': {}}", "subPathExpr", "$(EMPTY)"));
    assertTrue(refusal.endsWith("missing value for \"EMPTY\" in $(EMPTY)"), refusal);
  }

  @Test
  void what_is_shown_is_never_deleted() throws Exception {
    var place = stage.place(part("{'name': 'v', 'hostPath': {'path': '" + stage.elsewhere + "'}}", "subPath", "data"));
    Files.writeString(place.resolve("precious"), "x"); // as if the kernel's table had not told of the mount
    stage.volumes.remove("u1");
    assertEquals("x", Files.readString(place.resolve("precious")));
  }
}
