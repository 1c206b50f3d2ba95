package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.join.JoinToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileRepairTest {
  @Test
  void a_short_token_is_deleted_only_if_the_store_can_supply_it(@TempDir Path data) throws IOException {
    var pki = Files.createDirectory(data.resolve("pki"));
    var file = Files.createFile(pki.resolve(JoinToken.SERVER_FILE));
    FileRepair.run(data, pki);
    assertTrue(Files.exists(file));

    Files.createDirectories(data.resolve("member/store"));
    var token = JoinToken.forServers(new SecureRandom()).text();
    for (int length : List.of(0, 10, 40, token.length())) {
      Files.writeString(file, token.substring(0, length));
      FileRepair.run(data, pki);
      assertEquals(length == token.length(), Files.exists(file));
    }
  }
}
