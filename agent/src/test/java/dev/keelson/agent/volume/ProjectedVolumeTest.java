package dev.keelson.agent.volume;

import static dev.keelson.agent.volume.VolumeFixture.mode;
import static dev.keelson.agent.volume.VolumeFixture.pod;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProjectedVolumeTest {
  private VolumeFixture stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = new VolumeFixture(directory);
  }

  @Test
  void files_change_together() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm', 'defaultMode': 256}}");
    var place = stage.place(pod);
    assertTrue(stage.mounted(pod).readOnly());
    assertEquals("blue", Files.readString(place.resolve("colour")));
    assertEquals("r--------", mode(place.resolve("colour")));
    assertEquals(Path.of("..data/colour"), Files.readSymbolicLink(place.resolve("colour")));
    assertEquals(Path.of("..2026_11_20_10_23_02.123456789"), Files.readSymbolicLink(place.resolve("..data")));

    stage.api.with(ResourceTypes.CONFIG_MAPS,
        "{'metadata': {'name': 'm', 'namespace': 'ns'}, 'data': {'colour': 'red'}}");
    stage.now = VolumeFixture.START.plusSeconds(60);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("red", Files.readString(place.resolve("colour")));
    try (var names = Files.list(place)) {
      assertEquals(List.of("..2026_11_20_10_24_02.123456789", "..data", "colour"),
          names.map(name -> name.getFileName().toString()).sorted().toList());
    }
  }

  @Test
  void a_file_that_an_agent_did_not_come_to_show_is_shown_by_the_next() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    Files.delete(stage.place(pod).resolve("colour"));
    assertEquals("blue", Files.readString(stage.place(pod).resolve("colour")));
  }

  @Test
  void each_round_reads_an_object_once_for_all_pods() throws Exception {
    var other = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    other.withObject("/metadata").put("uid", "u2");
    var places = List.of(stage.place("{'name': 'v', 'configMap': {'name': 'm'}}"), stage.place(other));
    for (var colour : List.of("red", "green")) {
      stage.api.with(ResourceTypes.CONFIG_MAPS,
          "{'metadata': {'name': 'm', 'namespace': 'ns'}, 'data': {'colour': '" + colour + "'}}");
      stage.api.requests.set(0);
      stage.volumes.updateAll(VolumeFixture.PATIENCE);
      assertEquals(1, stage.api.requests.get());
      for (var place : places) {
        assertEquals(colour, Files.readString(place.resolve("colour")));
      }
    }
  }

  @Test
  void without_sub_paths_a_pod_reads_the_mount_table_only_to_unmount() throws Exception {
    stage.api.with(ResourceTypes.SECRETS, "{'metadata': {'name': 's', 'namespace': 'ns'}}");
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    stage.linux.tableReads.set(0);
    stage.place("{'name': 'v', 'secret': {'secretName': 's'}}");
    assertEquals(0, stage.linux.tableReads.get());
    stage.volumes.remove("u1");
    stage.volumes.remove("u1");
    assertEquals(2, stage.linux.tableReads.get());
    assertEquals(List.of(), stage.linux.mounts());
  }

  @Test
  void what_has_not_changed_is_not_written() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    var before = Files.readSymbolicLink(stage.place(pod).resolve("..data"));
    stage.now = VolumeFixture.START.plusSeconds(60);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals(before, Files.readSymbolicLink(stage.place(pod).resolve("..data")));
  }

  @Test
  void files_stay_as_they_are_while_the_api_is_away_or_has_lost_them() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    var place = stage.place(pod);
    stage.api.without(ResourceTypes.CONFIG_MAPS, "ns", "m");
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals(List.of("FailedMount: MountVolume.SetUp failed for volume \"v\" : configmap \"m\" not found"),
        stage.events);
    stage.api.away(true);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("blue", Files.readString(place.resolve("colour")));
  }

  @Test
  void a_refresh_after_the_end_brings_nothing_back() throws Exception {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    stage.volumes.prepare(Pod.of(pod));
    stage.volumes.remove("u1");
    stage.volumes.refresh(Pod.of(pod));
    assertFalse(Files.exists(stage.pods.resolve("u1")));
  }

  @Test
  void items_have_paths_and_modes() throws Exception {
    var place = stage.place(pod("{'name': 'v', 'configMap': {'name': 'm',"
        + " 'items': [{'key': 'size', 'path': 'deep/er/size', 'mode': 384}]}}"));
    assertEquals("3", Files.readString(place.resolve("deep/er/size")));
    assertEquals("rw-------", mode(place.resolve("deep/er/size")));
    assertFalse(Files.exists(place.resolve("colour")));
  }

  private static ObjectNode items(String... paths) {
    var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
    for (var path : paths) {
      pod.withArray("/spec/volumes/0/configMap/items").addObject().put("key", "size").put("path", path);
    }
    return pod;
  }

  @ParameterizedTest
  @CsvSource({"./size, size", "./a/./b, a/b", "a//b, a/b", "a/, a", "a/., a"})
  void the_path_of_an_item_is_normalized(String path, String normal) throws Exception {
    var place = stage.place(items(path));
    assertEquals("3", Files.readString(place.resolve(normal)));
    var version = Files.readSymbolicLink(place.resolve("..data"));
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals(version, Files.readSymbolicLink(place.resolve("..data")));
  }

  @Test
  void a_path_that_cannot_be_written_is_refused_and_leaves_nothing() throws IOException {
    for (var path : List.of(".", "./", "./..data", "a/".repeat(100_000))) {
      var refusal = stage.refusal(items(path));
      assertTrue(refusal.contains("invalid path"), refusal);
    }
    var refusal = stage.refusal(items("a", "a/b"));
    assertTrue(refusal.endsWith("Not a directory"), refusal);
    try (var left = Files.list(stage.pods.resolve("u1/volumes/kubernetes.io~configmap/v"))) {
      assertEquals(List.of(), left.toList());
    }
  }

  @Test
  void a_small_pod_cannot_ask_for_gigabytes_of_files() {
    var pod = pod("{'name': 'v', 'downwardAPI': {}}");
    pod.withObject("/metadata/annotations").put("large", "x".repeat(250_000));
    for (int i = 0; i < 10_000; i++) {
      pod.withArray("/spec/volumes/0/downwardAPI/items").addObject().put("path", "f" + i)
          .putObject("fieldRef").put("fieldPath", "metadata.annotations['large']");
    }
    var refusal = stage.refusal(pod);
    assertTrue(refusal.contains("exceed 32 MiB"), refusal);
  }

  @Test
  void what_is_optional_may_be_missing() throws Exception {
    var place = stage.place(pod("{'name': 'v', 'secret': {'secretName': 'none', 'optional': true}}"));
    assertTrue(Files.isDirectory(place.resolve("..data")));
    assertEquals("tmpfs", stage.linux.mounts().getFirst().type());
  }

  @Test
  void every_pod_has_its_token_and_the_clusters_certificate() throws Exception {
    stage.api.with(ResourceTypes.CONFIG_MAPS,
        "{'metadata': {'name': 'kube-root-ca.crt', 'namespace': 'ns'}, 'data': {'ca.crt': 'PEM'}}");
    stage.api.answers.add(token("t1", VolumeFixture.START.plusSeconds(3607)));
    stage.api.answers.add(token("t2", VolumeFixture.START.plusSeconds(7000)));
    var pod = pod("""
        {'name': 'v', 'projected': {'defaultMode': 420, 'sources': [
          {'serviceAccountToken': {'expirationSeconds': 3607, 'path': 'token'}},
          {'configMap': {'name': 'kube-root-ca.crt', 'items': [{'key': 'ca.crt', 'path': 'ca.crt'}]}},
          {'downwardAPI': {'items': [{'path': 'namespace', 'fieldRef': {'fieldPath': 'metadata.namespace'}}]}}]}}""");
    var place = stage.place(pod);
    assertEquals("t1 PEM ns", Files.readString(place.resolve("token")) + " "
        + Files.readString(place.resolve("ca.crt")) + " " + Files.readString(place.resolve("namespace")));
    assertEquals(FakeApi.json("{'expirationSeconds': 3607, 'boundObjectRef':"
        + " {'apiVersion': 'v1', 'kind': 'Pod', 'name': 'p', 'uid': 'u1'}}").toString(),
        stage.api.posted.getFirst().path("spec").toString());
    stage.now = VolumeFixture.START.plusSeconds(2880);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("t1", Files.readString(place.resolve("token")));
    stage.now = VolumeFixture.START.plusSeconds(2890);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("t2", Files.readString(place.resolve("token")));
  }

  @Test
  void a_token_is_replaced_when_the_clock_is_set_back() throws Exception {
    stage.api.answers.add(token("t1", VolumeFixture.START.plusSeconds(3600)));
    stage.api.answers.add(token("t2", VolumeFixture.START));
    var pod = pod("{'name': 'v', 'projected': {'sources': [{'serviceAccountToken': {'path': 'token'}}]}}");
    var file = stage.place(pod).resolve("token");
    stage.now = VolumeFixture.START.minusSeconds(3600);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("t2", Files.readString(file));
  }

  @Test
  void a_rotation_replaces_tokens_and_fails_only_for_a_pod_that_needs_its_own() throws Exception {
    stage.api.answers.add(token("t1", VolumeFixture.START.plusSeconds(3600)));
    stage.api.answers.add(token("t2", VolumeFixture.START.plusSeconds(3600)));
    var pod = pod("{'name': 'v', 'projected': {'sources': [{'serviceAccountToken': {'path': 'token'}}]}}");
    var file = stage.place(pod).resolve("token");
    stage.now = VolumeFixture.START.plusSeconds(1);
    stage.api.away(true);
    assertThrows(IOException.class, stage.volumes::renewTokens);
    stage.api.away(false);
    stage.api.refusals.add(Reason.NOT_FOUND);
    stage.volumes.renewTokens();
    assertEquals("t1", Files.readString(file));
    stage.volumes.renewTokens();
    assertEquals("t2", Files.readString(file));

    pod.putObject("status").put("phase", "Succeeded");
    stage.volumes.prepare(Pod.of(pod));
    stage.volumes.renewTokens();
    assertEquals(2, stage.api.posted.size());
  }

  @Test
  void an_answer_that_nobody_can_read_holds_up_nothing_else() throws Exception {
    stage.api.answers.add(token("t1", VolumeFixture.START.plusSeconds(3600)));
    var pod = pod("{'name': 'v', 'projected': {'sources': [{'serviceAccountToken': {'path': 'token'}}]}},"
        + " {'name': 'w', 'configMap': {'name': 'm'}}");
    pod.withArray("/spec/containers/0/volumeMounts").addObject().put("name", "w").put("mountPath", "/w");
    stage.volumes.prepare(Pod.of(pod));
    stage.api.answers.clear();
    stage.api.answers.add(FakeApi.json("{'status': {'token': 't2', 'expirationTimestamp': 'soon'}}"));
    stage.api.with(ResourceTypes.CONFIG_MAPS,
        "{'metadata': {'name': 'm', 'namespace': 'ns'}, 'data': {'colour': 'red'}}");
    stage.now = VolumeFixture.START.plusSeconds(3000);
    stage.volumes.updateAll(VolumeFixture.PATIENCE);
    assertEquals("red", Files.readString(stage.pods.resolve("u1/volumes/kubernetes.io~configmap/w/colour")));
  }

  private static ObjectNode token(String text, Instant end) {
    return FakeApi.json("{'status': {'token': '" + text + "', 'expirationTimestamp': '" + end + "'}}");
  }

  @Test
  void a_pod_reads_of_itself() throws Exception {
    var pod = pod("{'name': 'v', 'downwardAPI': {'items': ["
        + "{'path': 'labels', 'fieldRef': {'fieldPath': 'metadata.labels'}}]}}");
    var place = stage.place(pod.deepCopy());
    assertEquals("a=\"b\"\nc=\"d \\\\ e\"", Files.readString(place.resolve("labels")));
    pod.withObjectProperty("metadata").putObject("labels").put("a", "z");
    stage.volumes.refresh(Pod.of(pod));
    assertEquals("a=\"z\"", Files.readString(place.resolve("labels")));
  }

  @Test
  void a_slow_update_does_not_hold_up_other_pods() throws Exception {
    for (var uid : List.of("u1", "u2")) {
      var pod = pod("{'name': 'v', 'configMap': {'name': 'm'}}");
      pod.withObject("/metadata").put("uid", uid);
      stage.volumes.prepare(Pod.of(pod));
    }
    stage.api.without(ResourceTypes.CONFIG_MAPS, "ns", "m");
    var both = new Phaser(2);
    // Each update blocks in its warning until the other has got as far.
    stage.volumes.reportTo((_, _, _, _) -> both.arriveAndAwaitAdvance(), PartHealth.IGNORED);
    var round = Thread.startVirtualThread(() -> stage.volumes.updateAll(Duration.ofMillis(200)));
    assertEquals(1, both.awaitAdvanceInterruptibly(0, 1, TimeUnit.MINUTES));
    round.join();
  }
}
