package dev.keelson.orchestrator.pki;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a certificate directory that are the cluster's keys, as texts by relative path. All servers have the
 * same. A joining server receives them, and a backup contains them; a server derives its other files from them.
 */
public final class SharedKeyFiles {
  /** The keys that encrypt objects in the store. */
  public static final String ENCRYPTION = "encryption-config.yaml";

  /** The number of the last change that the servers have made to these files; absent before the first. */
  public static final String GENERATION = "keys-generation";

  /** The CAs, by path without the extension. */
  static final List<String> AUTHORITIES = List.of("front-proxy-ca", "etcd/ca", "ca");

  /** The files that only a rotation creates. */
  private static final List<String> ROTATION = Stream.concat(
      Stream.of(GENERATION, "sa-next.key", "sa-previous.pub"),
      AUTHORITIES.stream().flatMap(name -> Stream.of("-next.key", "-next.crt", "-previous.key", "-previous.crt",
          "-cross.crt").map(suffix -> name + suffix))).toList();

  /** All shared files; a cluster may lack any of them. */
  public static final List<String> NAMES = Stream.of(Stream.of("sa.key", "sa.pub", ENCRYPTION),
      AUTHORITIES.stream().flatMap(name -> Stream.of(name + ".key", name + ".crt")), ROTATION.stream())
      .flatMap(names -> names).toList();

  /** Holds a change while it is written, because a key and its certificate cannot be replaced in one step. */
  private static final String JOURNAL = ".pending-keys";

  private SharedKeyFiles() {}

  /** Reads a consistent snapshot of the files that exist. */
  public static Map<String, String> read(Path directory) throws IOException {
    try (var _ = lock(directory)) {
      var files = new HashMap<String, String>();
      for (var name : NAMES) {
        if (Files.exists(directory.resolve(name))) {
          files.put(name, TextFile.read(directory.resolve(name)).text());
        }
      }
      return files;
    }
  }

  /** Returns the files for a joining server, with the flags' service account keys, and without CAs that lack a key. */
  public static Map<String, String> export(Path directory, KeyFlags flags) throws IOException {
    var files = read(directory);
    var named = TokenKeys.fromFlags(flags);
    if (named.isPresent()) {
      files.put("sa.key", Keys.pem(named.get().signing()));
      files.put("sa.pub", named.get().verifying().stream().map(Keys::pem).collect(Collectors.joining()));
    }
    for (var name : AUTHORITIES) {
      var certificates = files.get(name + ".crt");
      if (certificates != null && files.containsKey(name + ".key")) {
        // The operator's file may hold the key as well, and certificates are written for all to read.
        files.put(name + ".crt", Certificates.pem(Certificates.parse(certificates, name + ".crt")));
      } else {
        files.keySet().removeAll(List.of(name + ".crt", name + ".key"));
      }
    }
    return files;
  }

  /**
   * Writes the files of another server or of a backup. If they lack them, it deletes what is left of a rotation, and
   * the encryption keys: no other server could read what this one wrote with those.
   */
  public static void install(Path directory, Map<String, String> files) throws IOException {
    var changes = new HashMap<>(files);
    ROTATION.forEach(name -> changes.putIfAbsent(name, ""));
    changes.putIfAbsent(ENCRYPTION, "");
    change(directory, changes);
  }

  /**
   * Writes these files, and deletes those whose text is empty. If that is interrupted, the next use of the directory
   * completes it. Names that are not in {@link #NAMES} are ignored.
   */
  public static void change(Path directory, Map<String, String> changes) throws IOException {
    try (var _ = lock(directory)) {
      AtomicFile.writeSecret(directory.resolve(JOURNAL), new ObjectMapper().writeValueAsString(changes));
      applyJournal(directory);
    }
  }

  /** Locks a certificate directory, and completes a change that was interrupted. */
  static DirectoryLock lock(Path directory) throws IOException {
    var lock = DirectoryLock.acquire(directory);
    try {
      if (Files.exists(directory.resolve(JOURNAL))) {
        applyJournal(directory);
      }
      return lock;
    } catch (IOException | RuntimeException failed) {
      lock.close();
      throw failed;
    }
  }

  private static void applyJournal(Path directory) throws IOException {
    var journal = directory.resolve(JOURNAL);
    Map<String, String> changes;
    try {
      changes = new ObjectMapper().readValue(TextFile.bytes(journal), new TypeReference<>() {});
    } catch (JsonProcessingException _) { // its message would quote keys
      throw new IOException(journal + " is damaged: delete it, and copy the cluster's keys from another server");
    }
    try (var _ = DirectoryLock.acquire(directory.resolve("etcd"))) {
      for (var name : NAMES) {
        var text = changes.get(name);
        if (text != null) {
          write(directory.resolve(name), text);
        }
      }
    }
    Files.delete(journal);
  }

  private static void write(Path file, String text) throws IOException {
    if (text.isEmpty()) {
      Files.deleteIfExists(file);
    } else if (!text.equals(TextFile.textIfExists(file))) {
      if (file.toString().endsWith(".crt") || file.toString().endsWith(".pub")) {
        AtomicFile.writePublic(file, text);
      } else {
        AtomicFile.writeSecret(file, text);
      }
    }
  }
}
