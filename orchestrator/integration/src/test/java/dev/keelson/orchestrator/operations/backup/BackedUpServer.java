package dev.keelson.orchestrator.operations.backup;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.store.CommitListeners;
import dev.keelson.store.Store;
import dev.keelson.store.StoreSettings;
import dev.keelson.store.auth.AuthCommand;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine;

/** A real store with the files of a server around it, and a clock that tests move. */
final class BackedUpServer implements AutoCloseable {
  final Path data;
  final Path pki;
  final Path backups;
  final Store store;
  Instant now = Instant.parse("2026-01-01T00:00:00Z");
  long storeId = 0xc1;
  long reserveBytes;
  Optional<Path> passphrase = Optional.empty();

  BackedUpServer(Path home) throws IOException {
    data = home.resolve("data");
    backups = home.resolve("backups");
    pki = Files.createDirectories(data.resolve("pki"));
    Files.writeString(pki.resolve("ca.key"), "the key of the CA");
    var _ = rotateToken();
    store = open(data.resolve("member/store"));
    apply(new Command.BootstrapMembers(List.of(new Member(1, "m1", List.of("http://m1:2380"), List.of(), false))));
    apply(new Command.PublishMember(1, "m1", List.of("http://m1:2379")));
    apply(new Command.GrantLease(7, 60));
    apply(new Command.Auth(new AuthCommand.AddUser("alice", "hash")));
    becomeCluster("11111111-first");
  }

  static Store open(Path directory) throws IOException {
    return Store.open(directory, StoreSettings.withCaches(8 << 20), new CommitListeners());
  }

  void becomeCluster(String uid) {
    put("/registry/namespaces/kube-system", Bytes.utf8("{\"metadata\": {\"uid\": \"" + uid + "\"}}"));
  }

  void put(String key, Bytes value) {
    apply(new Command.Put(Bytes.utf8(key), value, 0, false, false, false));
  }

  void apply(Command command) {
    var _ = store.apply(new LogPosition(1, store.applied().index() + 1), List.of(new Submission(command, false)));
  }

  JoinToken rotateToken() throws IOException {
    var token = JoinToken.forServers(new SecureRandom());
    token.write(pki.resolve(JoinToken.SERVER_FILE));
    return token;
  }

  ServerFiles files() {
    return new ServerFiles(data, pki, Optional.empty(), passphrase);
  }

  Saver saver() {
    return saver(_ -> { });
  }

  Saver saver(Consumer<String> progress) {
    return new Saver(files(), () -> new StoreState(store.view(), storeId, 1, () -> { }),
        new DiskSpace(data, reserveBytes), () -> now, progress);
  }

  BackupFlags targets(String... flags) {
    return CommandLine.populateCommand(new BackupFlags(), flags)
        .or(CommandLine.populateCommand(new BackupFlags(), "--backup-dir=" + backups));
  }

  Path save(String... flags) throws IOException, InterruptedException {
    var saver = saver();
    try (var _ = saver.lock(Duration.ZERO)) {
      return Path.of(saver.save(targets(flags), "manual", true).location());
    }
  }

  /** Also hidden ones. */
  List<Path> backupFiles() throws IOException {
    try (var files = Files.list(backups)) {
      return files.sorted().toList();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
