package dev.keelson.orchestrator.controller.attach;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AttachPlanTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final CsiVolume VOLUME = CsiVolume.of(PersistentVolume.of(
      Yaml.object("{metadata: {name: v}, spec: {csi: {driver: d, volumeHandle: 'a^b'}}}"))).orElseThrow();
  private static final String NAME = VOLUME.attachmentName("n");

  /** {@code facts}: a pod needs it, the node has it in use, the timeout is disabled, its pods are fenced. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "READY          | pod            | none      |   0 | attach",
      "DELETED        | pod            | none      |   0 | ''",
      "READY          | pod            | attaching |   0 | ''",
      "READY          | pod            | attached  |   0 | listed",
      "READY          | pod use        | detaching |   0 | ''",
      "OUT_OF_SERVICE | pod use        | attached  | 999 | listed",
      "READY          | -              | attached  |   0 | detach",
      "READY          | -              | attaching |   0 | detach",
      "READY          | -              | detaching |   0 | ''",
      "READY          | use            | attached  | 999 | listed",
      "NOT_READY      | use            | attached  | 359 | listed 1s",
      "NOT_READY      | use            | attached  | 360 | detach",
      "NOT_READY      | use disabled   | attached  | 999 | listed",
      "NOT_READY      | -              | attached  |   0 | detach",
      "OUT_OF_SERVICE | use disabled   | attached  |   0 | detach",
      "READY          | use fenced     | attached  |   0 | detach",
      "NOT_READY      | use fenced     | attached  |   0 | detach",
      "NOT_READY      | pod use fenced | attached  | 999 | listed",
      "DELETED        | use            | attached  |   0 | 360s",
      "DELETED        | use disabled   | attached  | 360 | detach",
      "DELETED        | -              | attached  |   0 | detach"})
  void a_volume_follows_its_pods_unless_it_may_be_mounted(
      NodeVolumes.State state, String facts, String attachment, long unneededSeconds, String expected) {
    var node = new NodeVolumes("n", state, state != NodeVolumes.State.DELETED,
        facts.contains("use") ? Set.of(VOLUME.uniqueName()) : Set.of(), Set.of(),
        Set.of(facts.contains("fenced") ? "v" : "other"));
    var plan = AttachPlan.of(node, facts.contains("pod") ? Map.of(NAME, new DesiredVolume(VOLUME, List.of()))
        : Map.of(),
        attachments(attachment), Map.of(NAME, NOW.minusSeconds(unneededSeconds)), NOW, !facts.contains("disabled"));

    assertEquals(expected, Stream.of(plan.attach().stream().map(_ -> "attach"),
            plan.detach().stream().map(_ -> "detach"), plan.attached().stream().map(_ -> "listed"),
            plan.deadline().stream().map(time -> Duration.between(NOW, time).toSeconds() + "s"))
        .flatMap(Function.identity()).collect(Collectors.joining(" ")));
    assertEquals(!facts.contains("pod") && !attachment.equals("detaching"), plan.unneededSince().containsKey(NAME));
  }

  private static List<Attachment> attachments(String state) {
    return state.equals("none") ? List.of() : List.of(new Attachment(VolumeAttachment.of(Yaml.object(
        ("{metadata: {name: %s, deletionTimestamp: %s}, spec: {source: {persistentVolumeName: v}},"
            + " status: {attached: %s}}")
            .formatted(NAME, state.equals("detaching") ? NOW : "null", !state.equals("attaching"))))));
  }

  @Test
  void a_silent_attacher_is_reported_once_every_two_minutes() {
    var demand = Optional.of(new DesiredVolume(VOLUME, List.of(Pod.of(Yaml.object("{metadata: {uid: p}}")))));
    var attachment =
        new Attachment(VolumeAttachment.of(Yaml.object("{metadata: {creationTimestamp: '%s'}}".formatted(NOW))));
    var events = new ArrayList<String>();
    var recorded = Set.<AttachEvents.Warning>of();
    for (int seconds : List.of(119, 120, 239, 240)) {
      var warnings = new AttachEvents((_, _, _, message) -> events.add(seconds + " " + message), recorded);
      assertEquals(Optional.of(Duration.ofSeconds(120 - seconds % 120)),
          warnings.check(attachment, demand, NOW.plusSeconds(seconds)));
      recorded = warnings.recorded();
    }
    var message = " AttachVolume.Attach failed for volume \"v\" : timed out waiting for external-attacher of d CSI"
        + " driver to attach volume a^b";
    assertEquals(List.of(120 + message, 240 + message), events);
  }
}
