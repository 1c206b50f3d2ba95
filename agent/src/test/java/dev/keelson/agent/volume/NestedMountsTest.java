package dev.keelson.agent.volume;

import static dev.keelson.agent.volume.VolumeFixture.pod;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Mounts below the read-only volume at {@code /v}. */
final class NestedMountsTest {
  private static final String INNER = ", {'name': 'e', 'emptyDir': {}}, {'name': 'w', 'configMap': {'name': 'm'}}";

  private VolumeFixture stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = new VolumeFixture(directory);
  }

  private static ObjectNode mount(ObjectNode pod, String volume, String path) {
    return pod.withArray("/spec/containers/0/volumeMounts").addObject().put("name", volume).put("mountPath", path);
  }

  private void change(String data) {
    stage.api.with(ResourceTypes.CONFIG_MAPS, "{'metadata': {'name': 'm', 'namespace': 'ns'}, 'data': " + data + "}");
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
  }

  private static Object inode(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS).fileKey();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'configMap': {'name': 'm'}", "'secret': {'secretName': 'none', 'optional': true}",
      "'projected': {'sources': [{'configMap': {'name': 'm'}}]}", "'downwardAPI': {}"})
  void mount_points_are_created_and_outlive_updates(String outer) throws Exception {
    var pod = pod("{'name': 'v', " + outer + "}" + INNER);
    mount(pod, "e", "v/./a/data/");
    mount(pod, "w", "/v/b/file").put("subPath", "colour");
    mount(pod, "e", "/very");
    var place = stage.place(pod);
    change("{'colour': 'red'}");
    assertTrue(Files.isDirectory(place.resolve("a/data"), NOFOLLOW_LINKS));
    assertTrue(Files.isRegularFile(place.resolve("b/file"), NOFOLLOW_LINKS));
    assertFalse(Files.exists(place.resolve("size"), NOFOLLOW_LINKS));
    assertFalse(Files.exists(place.resolveSibling("very")));
  }

  @Test
  void a_mount_point_is_in_the_nearest_volume() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}" + INNER);
    mount(pod, "e", "/v/w/e");
    mount(pod, "w", "/v/w");
    var place = stage.place(pod);
    assertFalse(Files.exists(place.resolve("w/e")));
    assertTrue(Files.isDirectory(place.resolveSibling("w").resolve("e")));
  }

  @Test
  void items_in_a_directory_with_a_mount_point_stay_visible_and_change() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm', 'optional': true, 'items': [{'key': 'colour', 'path':"
        + " 'a/colour'}, {'key': 'size', 'path': 'a/size'}, {'key': 'new', 'path': 'a/b/new'}]}}" + INNER);
    mount(pod, "e", "/v/a/data");
    var place = stage.place(pod);
    assertEquals("blue", Files.readString(place.resolve("a/colour")));
    change("{'colour': 'red', 'new': 'x'}");
    assertEquals("red x",
        Files.readString(place.resolve("a/colour")) + " " + Files.readString(place.resolve("a/b/new")));
    assertFalse(Files.exists(place.resolve("a/size"), NOFOLLOW_LINKS));
    assertTrue(Files.isDirectory(place.resolve("a/data")));
  }

  @Test
  void a_key_that_is_mounted_over_keeps_its_inode_and_is_current_for_other_containers() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}" + INNER);
    mount(pod, "w", "/v/colour").put("subPath", "size");
    var key = stage.place(pod).resolve("colour");
    var before = inode(key);
    assertEquals("blue", Files.readString(key));
    change("{'colour': 'red'}");
    assertEquals("red", Files.readString(key));
    assertTrue(Files.isRegularFile(key, NOFOLLOW_LINKS));
    assertEquals(before, inode(key));
  }

  @Test
  void nothing_is_created_in_volumes_of_other_kinds() throws Exception {
    var pod = pod("{'name': 'v', 'hostPath': {'path': '" + stage.elsewhere + "'}}" + INNER);
    mount(pod, "e", "/v/data");
    assertFalse(Files.exists(stage.place(pod).resolve("data")));
  }
}
