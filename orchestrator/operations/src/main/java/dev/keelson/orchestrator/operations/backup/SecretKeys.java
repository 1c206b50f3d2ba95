package dev.keelson.orchestrator.operations.backup;

import dev.keelson.api.etcd.backup.StoreState;
import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.encryption.EncryptionConfig;
import dev.keelson.orchestrator.encryption.KeySearch;
import dev.keelson.orchestrator.operations.backup.file.Contents;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.storage.Stored;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks that a backup can decrypt its Secrets. A running server would not notice a missing key file. */
final class SecretKeys {
  private static final String SECRETS = "/registry/secrets/";
  private static final String SECRETS_RANGE_END = "/registry/secrets0";

  private SecretKeys() {}

  /** Throws a {@link UserError} if a key is missing. {@code contents} were read before {@code store} was opened. */
  static void require(Contents contents, StoreState store, Path certDir) throws IOException {
    var texts = texts(contents);
    var currentFiles = SharedKeyFiles.read(certDir);
    if (!Objects.equals(currentFiles.get(SharedKeyFiles.GENERATION), contents.keys().get(SharedKeyFiles.GENERATION))) {
      // A key that a rotation has added since is in the store before the first Secret that it encrypts.
      texts.add(currentFiles.getOrDefault(SharedKeyFiles.ENCRYPTION, ""));
    }
    search(texts, store).missing().ifPresent(key -> {
      throw new UserError("Secrets are encrypted with the " + key + ", which this server's files lack, so a backup"
          + " could not be restored: copy " + certDir.resolve(SharedKeyFiles.ENCRYPTION) + ", or the file in"
          + " --encryption-provider-config, from another server or an earlier backup");
    });
  }

  /** Matches each Secret in a backup against the backup's encryption keys. */
  static KeySearch search(Contents contents, StoreState store) {
    return search(texts(contents), store);
  }

  private static KeySearch search(List<String> texts, StoreState store) {
    var search = new KeySearch(texts.stream().flatMap(SecretKeys::config).toList());
    store.forEach(SECRETS, SECRETS_RANGE_END, (key, value) -> search.add(new Stored(key, value, 0)));
    return search;
  }

  private static List<String> texts(Contents contents) {
    var texts = new ArrayList<>(contents.named().values());
    texts.add(contents.keys().getOrDefault(SharedKeyFiles.ENCRYPTION, ""));
    return texts;
  }

  /** Parses an encryption configuration; empty if the text is another kind of file, or is damaged. */
  private static Stream<EncryptionConfig> config(String text) {
    try {
      return text.contains("providers") ? Stream.of(EncryptionConfig.parse(new TextFile("", text))) : Stream.empty();
    } catch (IOException other) {
      return Stream.empty();
    }
  }
}
