package dev.keelson.setup.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

final class VolumesCommandTest {
  private final FakeVolumes api = new FakeVolumes();
  private final StringWriter out = new StringWriter();
  private Instant now = Instant.EPOCH;

  @Command(name = "volumes")
  private final class OnFake extends VolumesCommand {
    @Override
    protected Optional<Target.Kubeconfigs> localCluster() {
      return Optional.empty();
    }

    @Override
    void connect(Work work) throws IOException, InterruptedException {
      assertTrue(namesCluster());
      work.run(api.client);
    }
  }

  VolumesCommandTest() {
    api.node("n1", true, "db");
    api.claim("db", "n1");
    api.backUp("db", 1);
    api.backUp("db", 3);
  }

  private int run(String words) {
    var writer = new PrintWriter(out);
    return new CommandLine(new OnFake()).setOut(writer).setErr(writer)
        .execute((words + " --kubeconfig=fake").strip().split(" ", -1));
  }

  private void assertPrinted(String text) {
    assertTrue(out.toString().contains(text), out::toString);
  }

  @Test
  void the_list_has_each_volume_and_the_deleted_claims_with_backups() {
    api.node("n2", false);
    api.claim("far", "n2");
    api.claim("lost", "n1");
    api.backUp("old", 2);
    run("");
    assertEquals("""
        CLAIM      NODE  SIZE     USED     LAST-BACKUP           STATE
        shop/db    n1    1.0 GiB  2.0 KiB  2027-01-03T00:00:00Z  Ready
        shop/far   n2    1.0 GiB  -        none                  Unreachable
        shop/lost  n1    1.0 GiB  -        none                  Missing
        shop/old   -     1.0 GiB  -        2027-01-02T00:00:00Z  Deleted
        """, out.toString());
    run("-o json");
    assertPrinted("\"usedBytes\" : 2048");
    assertPrinted("\"setAside\" : [");
  }

  @Test
  void plain_restic_gets_the_repository_and_the_password() {
    run("backups shop/db");
    assertPrinted("REPOSITORY\n2027-01-03T00:00:00Z  db3       n1    /mnt/pv-db\n");
    run("password shop/db");
    assertPrinted("\n" + new Catalog(api.client).password("pv-db") + "\n");
  }

  @Test
  void a_restore_ignores_backups_after_its_time() {
    run("restore shop/db --time=2027-01-03T00:30:00+01:00");
    assertPrinted("Restored shop/db on n1 from the backup of 2027-01-01T00:00:00Z");
  }

  @Test
  void a_move_reports_its_target() {
    api.node("n2", true);
    run("move shop/db n2");
    assertPrinted("Moved shop/db to n2");
  }

  @ParameterizedTest
  @CsvSource({"restore, give a claim", "restore --missing --node=n1, cannot be combined", "restore db, no backup",
      "restore shop/db --time=monday, is not a time", "restore shop/db --time=2026-01-01T00:00:00Z, are newer",
      "restore shop/db --to=db, already exists", "move a/b/c n1, not the name of a claim", "-o yaml, text or json",
      "move shop/db ../x, not the name of a node", "-o json backups shop/db, only for the list",
      "cancel shop/db, is not being moved"})
  void a_mistake_starts_nothing(String words, String error) {
    assertNotEquals(0, run(words));
    assertPrinted(error);
    assertEquals(List.of(), api.transfers);
  }

  @Test
  void only_data_that_no_running_node_can_have_is_restored_as_missing() {
    api.node("n2", false);
    api.node("n3", true);
    api.silence("n3");
    Map.of("down", "n2", "busy", "n3", "removed", "n4", "wiped", "n1").forEach((claim, node) -> {
      api.claim(claim, node);
      api.backUp(claim, 1);
    });
    api.claim("unsaved", "n2");
    var missing = new MissingVolumes(new Restoring(api.client, new S3Flags(), Optional.empty(), out::write), () -> {
      now = now.plusSeconds(60);
      return now;
    });
    assertThrows(UserError.class, missing::restore);
    assertEquals(List.of("pv-down", "pv-removed", "pv-wiped"), api.transfers.stream().map(Transfer::origin).toList());
    assertPrinted("Failed to restore shop/busy: node n3 is Ready");
    assertPrinted("Kept the data of shop/db on n1");
    assertPrinted("shop/unsaved has no backup");
  }
}
