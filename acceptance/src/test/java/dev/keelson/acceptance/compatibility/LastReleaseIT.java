package dev.keelson.acceptance.compatibility;

import static dev.keelson.acceptance.compatibility.SampleObjects.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.Ran;
import dev.keelson.acceptance.kube.RestoreTarget;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The data, the history and a backup of the last release open whole. {@link ReleasesIT} upgrades under load. */
@Tag("core")
final class LastReleaseIT {
  private static final String COMMIT = "bef43aed0";

  @TempDir
  private Path home;

  @Test
  void the_data_of_a_killed_server_and_its_backup_have_all_objects_and_their_history() throws Exception {
    var release = Release.build(COMMIT, home).keelson();
    var backup = home.resolve("backup");
    var passphrase = Files.writeString(home.resolve("passphrase"), "open sesame\n");
    try (var server = new Server(home, 1, Ports.free())) {
      TokenKeyFiles.in(server.certDir());
      start(server, release);
      outputOf(server.administer(release, "secrets", "rotate"));
      var objects = SampleObjects.create(server);
      server.ask("POST", DEFAULT + "configmaps", "{'metadata':{'name':'sky'},'data':{'colour':'blue'}}");
      server.ask("PUT", DEFAULT + "configmaps/sky", "{'metadata':{'name':'sky'},'data':{'colour':'grey'}}");
      var history = history(release, server);
      assertTrue(history.contains("-  colour: blue\n+  colour: grey\n"), history);
      outputOf(server.saveBackup(release, backup, passphrase));
      server.kill();

      start(server, Program.keelson());
      assertEquals(objects, SampleObjects.read(server));
      assertEquals(history, history(Program.keelson(), server));
      server.kill();

      var lost = Files.move(server.data(), home.resolve("lost-data"));
      Files.move(server.certDir(), home.resolve("lost-keys"));
      new RestoreTarget(server.data(), server.certDir(), server.peerUrl())
          .restore(backup, BackupSecret.ofPassphraseFile(passphrase), lost);
      start(server, Program.keelson());
      assertEquals(objects, SampleObjects.read(server));
      assertEquals(history, history(Program.keelson(), server));
    }
  }

  private static void start(Server server, Path keelson) {
    server.start(keelson, server.entry());
    server.awaitReady();
  }

  private static String history(Path keelson, Server server) {
    return outputOf(server.administer(keelson, "history", "configmap/sky", "--diff"));
  }

  private static String outputOf(Ran ran) {
    assertEquals(0, ran.exit(), ran::toString);
    return ran.out();
  }
}
