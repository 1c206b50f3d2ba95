package dev.keelson.orchestrator.operations.backup.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots are named by the revision at which they were catalogued. */
final class PrunePlanTest {
  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  /** The clock runs backwards. */
  private static BackupCopy copy(int revision, String node) {
    return new BackupCopy("" + revision, START.minusSeconds(revision).toString(), "/mnt", revision == 50 ? "other"
        : "me", node, 1, revision == 10, revision, null);
  }

  private static List<Moment> moments(String revisions) {
    return words(revisions).stream().map(Long::parseLong).map(at -> new Moment(START.minusSeconds(at), at)).toList();
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }

  private static BackupRecord record(List<BackupCopy> copies) {
    return new BackupRecord("pv", "shop", "db", "", List.of(), false, Map.of(), copies);
  }

  /** @param intact by node */
  private static SnapshotChecks survey(List<BackupCopy> copies, Map<String, String> intact) {
    var verdicts = new TreeMap<String, CheckResult>();
    intact.forEach((node, ids) -> verdicts.put(node, new CheckResult(words(ids), "", "", false)));
    return new SnapshotChecks(copies.stream().collect(Collectors.toMap(BackupCopy::snapshot, BackupCopy::node)),
        verdicts);
  }

  private static VolumeBackups.Series series(List<Moment> retained) {
    return new VolumeBackups.Series("me", retained, Duration.ZERO);
  }

  private static String outcome(List<BackupCopy> copies, Map<String, String> intact, String reported,
      List<Moment> retained, List<Moment> expired) {
    var record = record(copies).withAudit("/mnt", _ -> new RepositoryHealth(words(reported), "", "", 0));
    var survey = survey(copies, intact);
    var all = Stream.concat(retained.stream(), expired.stream()).toList();
    return AuditPlan.of(record, survey, series(all), 0).isNews() ? "loss"
        : PrunePlan.of(record, survey, series(retained)).deletions().stream()
            .flatMap(each -> each.snapshots().stream()).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({"0, 1001 40, true", "1000, 1001 40, false", "1000, 40, true"})
  void a_restored_catalog_may_name_snapshots_that_were_pruned_later(long restore, String intact, boolean isLoss) {
    var copies = Stream.of(1001, 60, 40).map(revision -> copy(revision, "a")).toList();
    assertEquals(isLoss,
        AuditPlan.of(record(copies), survey(copies, Map.of("a", intact)), series(moments("1002 500")), restore)
            .isNews());
  }

  @ParameterizedTest
  @CsvSource({
      "60 50 40 20 10, '', 70, '', 40 20", "60 50 40 20 10, '', 70 41, '', 20", "60 50 40 20 10, '', 59 40, '', ''",
      "60 50 40 20 10, '', 39 5, '', 40",
      "50 40 20 10, '', 70, '', loss", "50 40 20 10, 60, 70, '', 20", "'', 60 40 20, 70, '', ''",
      "60 50 20 10, '', 70, 41, loss", "60, '', 70, '', 40 20"})
  void each_backup_keeps_the_owners_last_intact_copy_before_it(String intact, String reported, String retained,
      String expired, String expected) {
    var copies = Stream.of(60, 50, 40, 20, 10).map(revision -> copy(revision, "a")).toList();
    assertEquals(expected, outcome(copies, Map.of("a", intact), reported, moments(retained), moments(expired)));
  }

  @Test
  void after_a_move_the_former_node_deletes_only_what_is_known_to_be_replaced() {
    var copies = List.of(copy(60, "b"), copy(40, "a"), copy(30, "a"));
    assertEquals(List.of("30", "30", "40 30", ""), Stream.of(Map.of("a", "40 30"), Map.of("a", "40 30", "b", "60"),
            Map.of("b", "60 40 30"), Map.of("b", "60"))
        .map(intact -> outcome(copies, intact, "", moments("70"), List.of())).toList());
  }

  @Test
  void a_corrupt_file_is_not_forgotten_while_its_repository_is_not_mounted() {
    var record = new BackupRecord("pv", "shop", "db", "", List.of(), false, Map.of(), List.of(copy(60, "a")))
        .withAudit("/mnt", _ -> new RepositoryHealth(List.of("60"), "corrupt", "3/9", 0));
    var survey = new SnapshotChecks(Map.of("60", "a"),
        Map.of("a", new CheckResult(List.of(), "has vanished", "", false)));
    assertEquals("3/9", AuditPlan.of(record, survey, series(moments("70")), 0).audit().reread());
  }

  @Test
  void copies_of_earlier_releases_go_by_their_time() {
    var copies = Stream.of(60, 40, 20)
        .map(time -> new BackupCopy("" + time, START.plusSeconds(time).toString(), "/mnt", "me", "a", 1, false))
        .toList();
    var retained = List.of(new Moment(START.plusSeconds(40), 5));
    assertEquals("20", outcome(copies, Map.of("a", "60 40 20"), "", retained, List.of()));
  }

  @ParameterizedTest
  @CsvSource({"PT6H, 120", "PT1H, 256", "PT1M, 256", "P7D, 4", "P90D, 1"})
  void each_part_is_read_within_a_month(Duration interval, int parts) {
    var read = LongStream.range(7, 7 + Math.max(1, Duration.ofDays(30).dividedBy(interval)))
        .mapToObj(round -> AuditPlan.part(interval, round)).filter(part -> !part.isEmpty()).toList();
    assertEquals(IntStream.rangeClosed(1, parts).mapToObj(n -> n + "/" + parts).collect(Collectors.toSet()),
        Set.copyOf(read));
    assertTrue(read.size() < 2 * parts);
  }
}
