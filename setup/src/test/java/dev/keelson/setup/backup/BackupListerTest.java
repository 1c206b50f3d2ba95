package dev.keelson.setup.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.backup.destination.BackupNames;
import dev.keelson.orchestrator.operations.backup.destination.DirectoryTarget;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.operations.backup.file.BackupWriter;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupListerTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private final Path directory;

  BackupListerTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Manifest save(String cluster, int year, long revision) throws IOException {
    var secret = BackupSecret.ofToken(JoinToken.forServers(new SecureRandom()));
    var manifest =
        new Manifest(cluster, "1", year + "-01-01T00:00:00Z", revision, "1", "m1", "", secret.tokenId(), 0, 0);
    try (var out = Files.newOutputStream(directory.resolve(BackupNames.of(manifest)))) {
      BackupWriter.write(out, manifest, secret, new Contents(Map.of(), Map.of(), Map.of()),
          body -> body.write(new byte[1]));
    }
    return manifest;
  }

  private String newest(Optional<Manifest> latest, Instant now) throws IOException {
    return BackupLister.newest(new DirectoryTarget(directory), latest, now);
  }

  @Test
  void of_one_revision_a_backup_with_a_future_date_is_the_newest_only_if_all_have_one() throws IOException {
    save("c", 2025, 4);
    assertEquals(List.of(BackupNames.of(save("c", 2026, 4)), BackupNames.of(save("c", 2028, 4))),
        List.of(newest(Optional.empty(), NOW), newest(Optional.empty(), Instant.EPOCH)));
  }

  @Test
  void neither_a_wrong_clock_nor_an_earlier_cluster_on_the_machine_decides() throws IOException {
    save("c", 2025, 4);
    var last = save("c", 1999, 5);
    assertEquals(BackupNames.of(last), newest(Optional.empty(), NOW));
    save("former", 2026, 9);
    assertEquals(BackupNames.of(last), newest(Optional.of(last), NOW));
  }

  @Test
  void an_older_backup_does_not_stand_in_for_a_damaged_or_missing_one() throws IOException {
    save("c", 2025, 4);
    var last = save("c", 2026, 5);
    var file = Files.writeString(directory.resolve(BackupNames.of(last)), "damaged");
    assertEquals(BackupNames.of(last), newest(Optional.empty(), NOW));
    Files.delete(file);
    assertThrows(UserError.class, () -> newest(Optional.of(last), NOW));
  }
}
