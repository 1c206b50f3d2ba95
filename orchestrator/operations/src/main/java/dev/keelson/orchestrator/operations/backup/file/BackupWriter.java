package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Writes a backup: the {@link Header}, the body in {@link Chunks}, and the SHA-256 of both. The body is compressed, and
 * consists of the {@link Contents} as length-prefixed JSON, followed by the store.
 */
public final class BackupWriter {
  static final int BUFFER_BYTES = 64 << 10;

  private static final int SALT_BYTES = 16;

  private BackupWriter() {}

  @FunctionalInterface
  public interface Dump {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Leaves {@code target} open. The manifest must have the token id of {@code secret}. */
  public static void write(OutputStream target, Manifest manifest, BackupSecret secret, Contents contents, Dump store)
      throws IOException {
    var random = new SecureRandom();
    var key = new byte[Chunks.KEY_BYTES];
    var saltBytes = new byte[SALT_BYTES];
    random.nextBytes(key);
    random.nextBytes(saltBytes);
    var salt = HexFormat.of().formatHex(saltBytes);
    byte[] header = new Header(manifest, salt, secret.keyCipher(salt).seal(key, random)).encode();

    var summed = new DigestOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), Sha256.newDigest());
    summed.write(header);
    try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
      // Closed only after success: a body that has failed must not get a regular end.
      var body = new DataOutputStream(new BufferedOutputStream(
          new DeflaterOutputStream(new Chunks(key, header).encrypting(summed), deflater, BUFFER_BYTES), BUFFER_BYTES));
      byte[] files = Records.encode(contents);
      body.writeInt(files.length);
      body.write(files);
      store.writeTo(body);
      body.close();
    }
    summed.write(summed.getMessageDigest().digest());
    summed.flush();
  }
}
