package dev.keelson.agent.volume;

import static dev.keelson.agent.volume.VolumeFixture.mode;
import static dev.keelson.agent.volume.VolumeFixture.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.MountPropagationMode;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VolumesTest {
  private VolumeFixture stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = new VolumeFixture(directory);
  }

  @Test
  void an_empty_directory_is_everybodys_and_goes_with_its_pod() throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {}}");
    var place = stage.place(pod);
    assertEquals("rwxrwxrwx", mode(place));
    Files.writeString(place.resolve("kept"), "x");
    assertEquals("x", Files.readString(stage.place(pod).resolve("kept")));
    stage.volumes.remove("u1");
    assertFalse(Files.exists(stage.pods.resolve("u1")));
  }

  @Test
  void an_image_is_left_to_the_runtime_with_its_expanded_sub_path() throws Exception {
    var pod = pod("{'name': 'v', 'image': {'reference': 'data:1'}}");
    var mount = pod.withObject("/spec/containers/0/volumeMounts/0").put("subPathExpr", "of/$(NAME)");
    assertEquals(new MountPoint("/v", "", true, false, MountPropagationMode.NONE,
        Optional.of(new MountPoint.ImageSource("data:1", "of/p-0"))), stage.mounted(pod));
    mount.put("subPathExpr", "../$(NAME)");
    assertTrue(stage.refusal(pod).contains("leads out of the volume"));
  }

  @Test
  void other_users_of_the_node_do_not_get_at_the_files_of_pods() throws IOException {
    var pods = stage.elsewhere.resolve("pods");
    try (var _ = Volumes.open(pods, stage.api, "n1", 1 << 30, () -> stage.now, stage.plugins)) {
      assertEquals("rwxr-x---", mode(pods));
    }
  }

  @Test
  void memory_is_mounted_once_and_as_large_as_asked() throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {'medium': 'Memory', 'sizeLimit': '1Mi'}}");
    var place = stage.place(pod);
    assertEquals(place, stage.place(pod));
    assertEquals(List.of("tmpfs " + place + " mode=777,size=1048576,noswap"), stage.linux.mounted);
    stage.volumes.remove("u1");
    assertEquals(List.of(), stage.linux.mounts());
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 1073741824", "0, 2Mi, 2097152", "3Mi, 2Mi, 2097152", "1Mi, 2Mi, 1048576", "2Gi, 0, 1073741824"})
  void memory_is_no_larger_than_what_pod_and_node_have(String ofVolume, String ofPod, long bytes) throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {'medium': 'Memory', 'sizeLimit': '" + ofVolume + "'}}");
    pod.withObject("/spec/containers/0/resources/limits").put("memory", ofPod);
    var place = stage.place(pod);
    assertEquals(List.of("tmpfs " + place + " mode=777,size=" + bytes + ",noswap"), stage.linux.mounted);
  }

  @Test
  void memory_is_mounted_on_a_kernel_without_noswap() throws Exception {
    stage.linux.forgetNoswap();
    var place = stage.place("{'name': 'v', 'emptyDir': {'medium': 'Memory', 'sizeLimit': '1Mi'}}");
    assertEquals(List.of("tmpfs " + place + " mode=777,size=1048576"), stage.linux.mounted);
  }

  private ObjectNode podWithHugePages(String medium, String sizes) throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {'medium': '" + medium + "'}}");
    Stream.of(sizes.split(" ")).filter(size -> !size.isEmpty())
        .forEach(size -> pod.withObject("/spec/containers/0/resources/limits").put("hugepages-" + size, "2Gi"));
    PodDefaults.pod(Pod.of(pod));
    return pod;
  }

  @ParameterizedTest
  @CsvSource({"HugePages, 2Mi, 2097152", "HugePages-1Gi, 2Mi 1Gi, 1073741824", "HugePages-2048Ki, 2Mi, 2097152"})
  void huge_pages_are_mounted_with_the_requested_size(String medium, String sizes, long bytes) throws Exception {
    var place = stage.place(podWithHugePages(medium, sizes));
    assertEquals(List.of("hugetlbfs " + place + " mode=777,pagesize=" + bytes), stage.linux.mounted);
  }

  @ParameterizedTest
  @CsvSource({"HugePages, '', needs a container", "HugePages-1Gi, 2Mi, needs a container",
      "HugePages, 2Mi 1Gi, is ambiguous", "HugePages-big, 2Mi, no valid page size",
      "Tape, 2Mi, medium Tape is not supported"})
  void an_unusable_medium_is_refused(String medium, String sizes, String cause) throws Exception {
    var pod = podWithHugePages(medium, sizes);
    var refusal = assertThrows(VolumeFailure.class, () -> stage.place(pod)).toString();
    assertTrue(refusal.contains(cause), refusal);
    assertEquals(List.of(), stage.linux.mounted);
  }

  @Test
  void a_volume_is_made_when_a_container_needs_it_and_not_before() throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {}}, {'name': 'lost', 'secret': {'secretName': 'none'}},"
        + " {'name': 'late', 'configMap': {'name': 'm'}}");
    stage.place(pod);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertFalse(Files.exists(stage.pods.resolve("u1/volumes/kubernetes.io~configmap")));

    var debugger = pod.withArray("/spec/ephemeralContainers").addObject().put("name", "e");
    var mount = debugger.putArray("volumeMounts").addObject().put("name", "late").put("mountPath", "/late");
    var late = Path.of(stage.volumes.mounts(Pod.of(pod), Container.of(debugger), Map.of()).getFirst().hostPath());
    assertEquals("blue", Files.readString(late.resolve("colour")));

    mount.put("name", "lost");
    stage.place(pod);
    assertEquals("MountVolume.SetUp failed for volume \"lost\" : secret \"none\" not found",
        assertThrows(VolumeFailure.class, () -> stage.volumes.mounts(Pod.of(pod), Container.of(debugger), Map.of()))
        .text());
  }

  @Test
  void what_an_empty_directory_holds_is_counted_against_its_limit() throws Exception {
    var pod = pod("{'name': 'v', 'emptyDir': {'sizeLimit': '1Mi'}}");
    var place = stage.place(pod);
    OddTrees.fill(place.resolve("a"), 900 << 10);
    assertEquals(9, stage.volumes.footprint("u1").bytes() / (100 << 10));
    assertEquals(Optional.empty(), stage.volumes.sizeLimitViolation(Pod.of(pod)));
    OddTrees.fill(OddTrees.named(place, "caf%E9"), 200 << 10);
    assertEquals(Optional.of("Usage of EmptyDir volume \"v\" exceeds the limit \"1Mi\". "),
        stage.volumes.sizeLimitViolation(Pod.of(pod)));
    assertEquals(Footprint.NONE, stage.volumes.footprint("nobody"));
  }

  @Test
  void the_whole_directory_of_a_pod_counts_and_goes_with_it() throws Exception {
    var deep = Files.createDirectory(stage.place("{'name': 'v', 'emptyDir': {}}").resolve("deep"));
    OddTrees.bury(deep, 700);
    long before = stage.volumes.footprint("u1").bytes();
    OddTrees.fill(stage.pods.resolve("u1/etc-hosts"), 1 << 20);
    OddTrees.fill(Files.createDirectories(stage.pods.resolve("u1/containers/c")).resolve("0"), 1 << 20);
    assertEquals(2, (stage.volumes.footprint("u1").bytes() - before) >> 20);
    stage.volumes.remove("u1");
    assertFalse(Files.exists(stage.pods.resolve("u1")));
  }

  @Test
  void an_unexpected_failure_is_one_of_the_volume() {
    var refusal = stage.refusal(pod("{'name': 'v', 'hostPath': {'path': '/a\\u0000'}}"));
    assertTrue(refusal.startsWith("MountVolume.SetUp failed for volume \"v\" : Nul character not allowed"), refusal);
    refusal = stage.refusal(pod("{'name': 'v', 'hostPath': {'type': 'DirectoryOrCreate', 'path': '" + stage.elsewhere
        + ("/" + "a".repeat(200)).repeat(10_000) + "'}}"));
    assertTrue(refusal.endsWith("File name too long") && refusal.length() < 1_000, refusal);
    assertEquals(List.of(), stage.readiness.problems());
  }

  @Test
  void a_node_without_a_directory_for_pods_is_not_ready() throws IOException {
    Files.delete(stage.pods);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals(1, stage.readiness.problems().size());
    Files.createDirectory(stage.pods);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals(List.of(), stage.readiness.problems());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "'configMap': {'name': 'none'} | configmap \"none\" not found",
      "'secret': {'secretName': 'none'} | secret \"none\" not found",
      "'configMap': {'name': 'm', 'items': [{'key': 'k', 'path': 'k'}]} | references non-existent config key: k",
      "'persistentVolumeClaim': {'claimName': 'none'} | persistentvolumeclaim \"none\" not found"})
  void what_is_missing_is_named(String source, String message) {
    assertEquals("MountVolume.SetUp failed for volume \"v\" : " + message,
        stage.refusal(pod("{'name': 'v', " + source + "}")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
      "'cinder': {'volumeID': 'd'} | cinder volumes need a cloud provider and are not supported",
      "'iscsi': {'iqn': 'i'} | iscsi volumes need a storage driver and are not supported",
      "'novelty': {} | this volume type is not supported"})
  void what_cannot_be_mounted_says_why(String source, String message) {
    var refusal = stage.refusal(pod("{'name': 'v', " + source + "}"));
    assertTrue(refusal.contains(message + "; use a persistentVolumeClaim"), refusal);
  }

  @Test
  void a_group_gets_what_the_pod_writes() throws Exception {
    int own = (int) Files.getAttribute(stage.elsewhere, "unix:gid");
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm', 'defaultMode': 256}}");
    pod.withObjectProperty("spec").putObject("securityContext").put("fsGroup", own);
    assertEquals("r--r-----", mode(stage.place(pod).resolve("colour")));
    var empty = pod("{'name': 'v', 'emptyDir': {}}");
    empty.withObjectProperty("spec").putObject("securityContext").put("fsGroup", own);
    assertEquals(02777, Permissions.of(stage.place(empty)));
  }

  @Test
  void nothing_is_deleted_where_something_is_mounted() throws Exception {
    var place = stage.place(pod("{'name': 'v', 'emptyDir': {}}"));
    var below = Files.createDirectory(place.resolve("below"));
    Files.writeString(below.resolve("data"), "x");
    stage.linux.bind(stage.elsewhere, below);
    stage.linux.refuse();
    stage.volumes.remove("u1");
    assertEquals("x", Files.readString(below.resolve("data")));
    stage.linux.relent();
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertFalse(Files.exists(stage.pods.resolve("u1")), "the removal is retried");
  }

  @Test
  void what_pods_left_that_went_while_no_agent_was_there_is_removed() throws Exception {
    var before = stage.place("{'name': 'v', 'emptyDir': {'medium': 'Memory'}}");
    var restarted = stage.restarted();
    restarted.removeOthers(List.of("u1"));
    assertTrue(Files.exists(before));
    restarted.removeOthers(List.of("u2"));
    assertFalse(Files.exists(stage.pods.resolve("u1")));
    assertEquals(List.of(), stage.linux.mounts());
    stage.place("{'name': 'v', 'emptyDir': {}}");
    stage.volumes.removeOthers(List.of()); // the pod came later than this agent
    assertTrue(Files.exists(stage.pods.resolve("u1")));
  }
}
