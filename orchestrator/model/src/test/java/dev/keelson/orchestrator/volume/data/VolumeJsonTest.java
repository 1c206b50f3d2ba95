package dev.keelson.orchestrator.volume.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.value.RecordJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class VolumeJsonTest {
  @Test
  void a_job_is_sent_with_its_secrets_and_printed_without() {
    var job = new Job("j", Job.Kind.RESTORE, "t", List.of(new JobItem("pv", 1, true, "pv", "secret", List.of("s"))),
        new Repository("s3://b", "e", "r", Map.of("KEY", "secret"), ""), new Peer("n", "::1", 1, "secret"));
    assertEquals(job, RecordJson.parse(RecordJson.write(job).toString(), Job.class));
    assertFalse(job.toString().contains("secret"));
  }

  @Test
  void absent_fields_are_empty_and_unknown_ones_are_ignored() {
    assertEquals(new Job("", Job.Kind.SEAL, "", List.of(), Repository.NONE, Peer.NONE),
        RecordJson.parse("{\"kind\":\"SEAL\",\"id\":null,\"repository\":{},\"later\":1}", Job.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "null", "{}", "{\"kind\":\"X\"}", "{\"kind\":\"SEAL\",\"items\":[null]}"})
  void malformed_input_is_refused(String text) {
    assertThrows(IllegalArgumentException.class, () -> RecordJson.parse(text, Job.class));
    assertEquals(Optional.empty(), Transfer.parse(text));
  }

  @ParameterizedTest
  @CsvSource({"COPYING,false,true", "STOPPING,true,true", "COMMITTED,true,true", "RELEASING,false,false",
      "ABORTING,false,true", "DONE,false,false", "FAILED,false,false"})
  void the_annotation_holds_pods_while_no_copy_is_in_place(Transfer.Phase phase, boolean existing, boolean created) {
    for (boolean newClaim : List.of(false, true)) {
      var transfer = Transfer.begin("t", new Transfer.Restore("pv", List.of()), newClaim ? "" : "a", "b", "1");
      assertEquals(newClaim ? created : existing,
          Transfer.blocksPods(transfer.inPhase(phase).annotate(PersistentVolume.empty())));
    }
  }

  @Test
  void records_of_earlier_releases_get_neutral_values() {
    var record = RecordJson.parse("{\"volume\":\"pv\",\"copies\":[{\"snapshot\":\"s\"}]}", BackupRecord.class);
    assertEquals(Map.of(), record.audits());
    assertEquals(0, record.copies().getFirst().revision());
    assertEquals(RepositoryOptions.NONE, RecordJson.parse("{\"volume\":\"pv\"}", JobItem.class).handling());
  }

  @ParameterizedTest
  @CsvSource({"MOVE,COPYING,5%,false,Working", "MOVE,STOPPING,waiting for the other volumes of its pods,true,Waiting",
      "RESTORE,COMMITTED,'',false,Working", "RESTORE,RELEASING,no quota (will retry),false,Retrying",
      "MOVE,ABORTING,cancelled,false,Failed", "RESTORE,DONE,restored,false,Succeeded"})
  void a_transfer_of_0_2_0_is_read_and_written_back(String kind, String phase, String message, boolean waiting,
      String status) {
    var fields = """
        {"id":"t","kind":"%s","phase":"%s","source":"a","target":"b",%s,"newClaim":false,"version":"7",\
        "message":"%s","waiting":%s""".formatted(kind, phase, kind.equals("MOVE")
            ? "\"origin\":\"\",\"snapshots\":[]" : "\"origin\":\"pv\",\"snapshots\":[\"s\"]", message, waiting);
    var transfer = Transfer.parse(fields + "}").orElseThrow();
    assertEquals(status, transfer.status().getClass().getSimpleName());
    assertEquals(fields + ",\"path\":\"\",\"setAside\":\"\"}",
        transfer.annotate(PersistentVolume.empty()).annotation(Transfer.ANNOTATION));
  }
}
