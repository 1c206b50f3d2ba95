package dev.keelson.setup.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.operations.backup.DiskSpace;
import dev.keelson.orchestrator.operations.backup.Saver;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Submission;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The commands, with a real store and without a cluster. */
final class BackupVerifierTest {
  private final Path data;
  private final Path backups;
  private final Store store;
  private final List<String> lines = new ArrayList<>();
  private final ServerOptions.Server server;

  BackupVerifierTest(@TempDir Path home) throws IOException {
    data = home.resolve("data");
    backups = home.resolve("backups");
    var pki = Files.createDirectories(data.resolve("pki"));
    Files.writeString(pki.resolve("ca.key"), "key");
    JoinToken.forServers(new SecureRandom()).write(pki.resolve(JoinToken.SERVER_FILE));
    store = Store.open(data.resolve("member/store"), StoreSettings.withCaches(8 << 20), new CommitListeners());
    apply(new Command.BootstrapMembers(List.of(new Member(1, "m1", List.of("http://m1:2380"), List.of(), false))));
    apply(new Command.PublishMember(1, "m1", List.of("http://m1:2379")));
    server = CommandLine.populateCommand(new ServerOptions(), "--data-dir=" + data, "--backup-dir=" + backups).server();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void apply(Command command) {
    var _ = store.apply(new LogPosition(1, store.applied().index() + 1), List.of(new Submission(command, false)));
  }

  private void put(String key, String value) {
    apply(new Command.Put(Bytes.utf8("/registry/" + key), Bytes.utf8(value), 0, false, false, false));
  }

  private BackupVerifier save(String reason) throws IOException, InterruptedException {
    var saver = new Saver(server.files(), () -> new StoreState(store.view(), 1, 1, () -> { }), new DiskSpace(data, 0),
        () -> Instant.EPOCH, _ -> { });
    try (var _ = saver.lock(Duration.ZERO)) {
      saver.save(server.targets(), reason, true);
    }
    return new BackupVerifier(server, Optional.empty(), lines::add);
  }

  private boolean isRehearsed() {
    return Files.exists(data.resolve("member/backup/rehearsal.json"));
  }

  @Test
  void a_backup_without_volumes_needs_no_cluster_and_its_rehearsal_is_recorded() throws Exception {
    var verifying = save("manual");
    verifying.verify(Optional.empty(), true);
    assertTrue(lines.getFirst().contains(" is intact: "), lines::toString);
    assertFalse(isRehearsed());
    verifying.rehearse(Optional.empty());
    assertTrue(isRehearsed());
  }

  @Test
  void volumes_that_cannot_be_checked_are_no_success() throws Exception {
    put("secrets/kube-system/keelson-volume-backups", "{}");
    put("configmaps/kube-system/keelson-volume-pv", """
        {"metadata": {"labels": {"keelson.dev/volume-backups": "true"}},
         "data": {"record": "{\\"volume\\": \\"pv\\", \\"copies\\": [{}]}"}}""");
    var verifying = save("manual");
    var error = assertThrows(UserError.class, () -> verifying.verify(Optional.empty(), true)).toString();
    assertTrue(error.contains("--no-volumes"), error);
    assertThrows(UserError.class, () -> verifying.rehearse(Optional.empty()));
    assertFalse(isRehearsed());
    verifying.verify(Optional.empty(), false);
    assertTrue(lines.contains("Its volumes were not checked."), lines::toString);
  }

  @Test
  void an_incomplete_backup_is_no_successful_rehearsal() throws Exception {
    var verifying = save(Manifest.INCOMPLETE);
    assertTrue(assertThrows(UserError.class, () -> verifying.rehearse(Optional.empty())).toString()
        .contains("is incomplete"));
    assertFalse(isRehearsed());
  }
}
