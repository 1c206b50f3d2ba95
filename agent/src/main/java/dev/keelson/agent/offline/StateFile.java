package dev.keelson.agent.offline;

import dev.keelson.base.Sha256;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Cipher;
import javax.crypto.CipherOutputStream;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.LoggerFactory;

/**
 * The saved state on disk: a random nonce, then the entries, compressed and encrypted with AES-256-GCM. The key is
 * stored with the node's credentials, which can read the same Secrets from the API. The agent's startup thread reads
 * the file; afterwards, calls hold the lock of {@link StateWriter}.
 */
public final class StateFile {
  /** The file's name in the data directory. */
  public static final String NAME = "offline-state";
  static final String KEY = "pki/offline-state.key";

  /** Part of the authenticated data, so that an agent discards a file with another layout. */
  private static final String LAYOUT = "keelson offline state 1\n";
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final long FILE_BYTES_MAX = 2L * SavedObjects.BYTES_MAX;

  private final Path file;
  private final Path keyFile;
  private final Owner owner;
  private final SecureRandom random;

  /** Identifies the node and its cluster. The file of another owner cannot be read. */
  @FunctionalInterface
  public interface Owner {
    String identity() throws IOException;
  }

  public StateFile(Path data, Owner owner, SecureRandom random) {
    this.file = data.resolve(NAME);
    this.keyFile = data.resolve(KEY);
    this.owner = owner;
    this.random = random;
  }

  /** Returns no entries if there is no file. */
  Map<SavedKey, byte[]> read() throws IOException {
    var entries = new HashMap<SavedKey, byte[]>();
    if (Files.exists(file)) {
      try (var in = new DataInputStream(new GZIPInputStream(new ByteArrayInputStream(decrypt())))) {
        for (int left = in.readInt(); left > 0; left--) {
          entries.put(new SavedKey(in.readUTF(), in.readUTF(), in.readUTF()), in.readNBytes(in.readInt()));
        }
      }
    }
    return entries;
  }

  private byte[] decrypt() throws IOException {
    long size = Files.size(file);
    if (size < NONCE_BYTES + TAG_BITS / Byte.SIZE || size > FILE_BYTES_MAX) {
      throw new IOException("it is damaged");
    }
    var key = key().orElseThrow(() -> new IOException("its key " + keyFile + " is missing or damaged"));
    var bytes = Files.readAllBytes(file);
    try {
      return cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(bytes, NONCE_BYTES))
          .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
    } catch (GeneralSecurityException refused) {
      throw new IOException("it is damaged, or belongs to another node or cluster", refused);
    }
  }

  /** Returns the size of the file. */
  long write(Map<SavedKey, byte[]> entries) throws IOException {
    var nonce = new byte[NONCE_BYTES];
    random.nextBytes(nonce);
    var known = key();
    var cipher = cipher(Cipher.ENCRYPT_MODE, known.isPresent() ? known.get() : createKey(), nonce);
    AtomicFile.at(file).withMode("rw-------").write(stream -> {
      stream.write(nonce);
      try (var out = new DataOutputStream(
          new BufferedOutputStream(new GZIPOutputStream(new CipherOutputStream(stream, cipher))))) {
        out.writeInt(entries.size());
        for (var entry : entries.entrySet()) {
          out.writeUTF(entry.getKey().kind());
          out.writeUTF(entry.getKey().namespace());
          out.writeUTF(entry.getKey().name());
          out.writeInt(entry.getValue().length);
          out.write(entry.getValue());
        }
      }
    });
    return Files.size(file);
  }

  private Optional<byte[]> key() throws IOException {
    if (!Files.exists(keyFile) || Files.size(keyFile) != 2L * KEY_BYTES) {
      return Optional.empty();
    }
    return Optional.of(Files.readString(keyFile, StandardCharsets.ISO_8859_1))
        .filter(text -> text.chars().allMatch(HexFormat::isHexDigit)).map(HexFormat.of()::parseHex);
  }

  private byte[] createKey() throws IOException {
    var key = new byte[KEY_BYTES];
    random.nextBytes(key);
    Files.createDirectories(keyFile.resolveSibling(""),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    AtomicFile.writeSecret(keyFile, HexFormat.of().formatHex(key));
    return key;
  }

  private Cipher cipher(int mode, byte[] key, byte[] nonce) throws IOException {
    try {
      var cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
      cipher.updateAAD(Sha256.of(LAYOUT + owner.identity()));
      return cipher;
    } catch (GeneralSecurityException missing) {
      throw new IOException("the Java runtime does not support AES-GCM", missing);
    }
  }

  /** Deletes the file, and only logs a failure. */
  void delete() {
    try {
      if (Files.deleteIfExists(file)) {
        FileSync.sync(file.toAbsolutePath().resolveSibling(""));
      }
    } catch (IOException failed) {
      LoggerFactory.getLogger(StateFile.class).warn("Failed to delete {}: {}", file, failed.toString());
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
