package dev.keelson.orchestrator.operations.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.NaclSecretBox;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.store.model.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Backups of a store with encrypted Secrets. */
final class SecretKeysTest {
  private static final String SECRETS = "/registry/secrets/default/";

  private final SecureRandom random = new SecureRandom();
  private final EncryptionKeys keys = EncryptionKeys.first(random);
  private final Path home;
  private final BackedUpServer server;

  SecretKeysTest(@TempDir Path home) throws IOException {
    this.home = home;
    this.server = new BackedUpServer(home);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void putSecret(String name, EncryptionKeys.Provider key) {
    var value = new ByteArrayOutputStream();
    value.writeBytes(("k8s:enc:secretbox:v1:" + key.name() + ":").getBytes(UTF_8));
    value.writeBytes(new NaclSecretBox(Base64.getDecoder().decode(key.secret())).seal("{}".getBytes(UTF_8), random));
    server.put(SECRETS + name, Bytes.wrap(value.toByteArray()));
  }

  private void setKeys(String text) throws IOException {
    SharedKeyFiles.change(server.pki, Map.of(SharedKeyFiles.ENCRYPTION, text));
  }

  private void assertRefused(String key, Path earlier) throws IOException {
    var message = String.valueOf(assertThrows(UserError.class, () -> server.save("--backup-keep=1")).getMessage());
    assertTrue(message.contains(key + ", which this server's files lack"), message);
    assertEquals(List.of(earlier), server.backupFiles());
  }

  @Test
  void a_backup_without_the_key_fails_and_deletes_none() throws Exception {
    for (int i = 0; i < 120; i++) {
      server.put(SECRETS + i, Bytes.utf8("{}"));
    }
    putSecret("last", keys.newest());
    setKeys(keys.text());
    var good = server.save();
    for (var wrong : List.of("", "providers: [", EncryptionKeys.first(random).text())) {
      setKeys(wrong);
      assertRefused("secretbox key \"key-1\"", good);
    }
    var events = new ArrayList<String>();
    new Schedule(Duration.ofHours(6), server.targets(), server.saver(), new BackupState(server.data),
        () -> server.now, events::add).tick();
    assertEquals(1, events.size());

    setKeys(keys.text());
    server.put(SECRETS + "damaged", Bytes.utf8("k8s:enc:secretbox:v1:key-1:noise"));
    assertEquals(List.of(server.save("--backup-keep=1")), server.backupFiles());
  }

  @Test
  void the_file_of_the_operator_is_needed_but_not_its_kms_plugin() throws Exception {
    var own = Files.writeString(home.resolve("own.yaml"), keys.text().replace("identity: {}",
        "kms: {apiVersion: v2, name: vault, endpoint: \"unix://" + home.resolve("kms.sock") + "\"}"));
    var command = new CommandLine(new ServerCommand());
    command.parseArgs("--encryption-provider-config=" + own);
    new BackupState(server.data).record(NamedFiles.of(command.getCommandSpec()));
    server.put(SECRETS + "a", Bytes.utf8("k8s:enc:kms:v2:vault:sealed"));
    putSecret("b", keys.newest());
    var good = server.save();
    Files.delete(own);
    assertRefused("KMS v2 provider \"vault\"", good);
  }

  @Test
  void a_rotation_between_the_reading_of_the_keys_and_of_the_store_is_no_failure() throws Exception {
    setKeys(keys.text());
    var next = keys.withNewKey(random).writingWithNewest().withoutOldKeys();
    var saver = new Saver(server.files(), () -> {
      SharedKeyFiles.change(server.pki, Map.of(SharedKeyFiles.ENCRYPTION, next.text(), SharedKeyFiles.GENERATION, "3"));
      putSecret("a", next.newest());
      return new StoreState(server.store.view(), 0xc1, 1, () -> { });
    }, new DiskSpace(server.data, 0), () -> server.now, _ -> { });
    try (var _ = saver.lock(Duration.ZERO)) {
      assertEquals(List.of(Path.of(saver.save(server.targets(), "manual", true).location())), server.backupFiles());
    }
  }
}
