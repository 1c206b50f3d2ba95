package dev.keelson.setup.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.join.JoinToken;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InspectingTest {
  @Test
  void a_backup_with_a_future_date_is_the_newest_only_if_all_have_one(@TempDir Path directory) throws IOException {
    var secret = BackupSecret.ofToken(JoinToken.forServers(new SecureRandom()));
    for (var year : List.of("2025", "2026", "2028")) {
      var manifest = new Manifest("c", "1", year + "-01-01T00:00:00Z", 4, "1", "m1", "manual", secret.tokenId());
      try (var out = Files.newOutputStream(directory.resolve(year + ".backup"))) {
        BackupWriter.write(out, manifest, secret, new Contents(Map.of(), Map.of(), Map.of()),
            body -> body.write(new byte[1]));
      }
    }
    var target = new DirectoryTarget(directory);
    assertEquals("2026.backup", Inspecting.newest(target, Instant.parse("2027-01-01T00:00:00Z")));
    assertEquals("2028.backup", Inspecting.newest(target, Instant.EPOCH));
  }
}
