package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The beginning of a backup: a fixed line, the format's version, the length of this record, the record as JSON, and the
 * SHA-256 of all that. Every later format must keep this frame, so that damage is not taken for a newer format.
 *
 * @param salt the salt for deriving a key from the secret
 * @param sealedKey the key of the body, encrypted with the derived key
 */
record Header(Manifest manifest, String salt, String sealedKey) {
  static final int CHECKSUM_BYTES = 32;

  private static final byte[] MAGIC = "keelson backup\n".getBytes(StandardCharsets.US_ASCII);
  private static final int FORMAT = 1;
  private static final int FIXED_BYTES = MAGIC.length + 2 * Integer.BYTES;
  private static final int JSON_BYTES_MAX = 32 << 10;

  /** A parsed header, with its bytes as stored in the file. */
  record Read(Header header, ByteBuffer bytes) {}

  byte[] encode() {
    byte[] json = Records.encode(this);
    var bytes = ByteBuffer.allocate(FIXED_BYTES + json.length + CHECKSUM_BYTES)
        .put(MAGIC).putInt(FORMAT).putInt(json.length).put(json);
    var sum = Sha256.newDigest();
    sum.update(bytes.array(), 0, bytes.position());
    return bytes.put(sum.digest()).array();
  }

  /** Reads no further than the header; {@code name} is for messages. */
  static Read read(InputStream in, String name) throws IOException {
    byte[] fixed = in.readNBytes(FIXED_BYTES);
    int compared = Math.min(fixed.length, MAGIC.length);
    if (!Arrays.equals(fixed, 0, compared, MAGIC, 0, compared)) {
      throw new UserError(name + " is not a Keelson backup: give a file that \"keelson backup save\" has written"
          + " (keelson-etcdutl restores snapshots of etcd)");
    }
    if (fixed.length < FIXED_BYTES) {
      throw Damage.truncated(name);
    }
    int format = ByteBuffer.wrap(fixed).getInt(MAGIC.length);
    int length = ByteBuffer.wrap(fixed).getInt(MAGIC.length + Integer.BYTES);
    if (length < 0 || length > JSON_BYTES_MAX) {
      throw Damage.corrupted(name);
    }
    byte[] json = in.readNBytes(length);
    byte[] expected = in.readNBytes(CHECKSUM_BYTES);
    if (expected.length < CHECKSUM_BYTES) {
      throw Damage.truncated(name);
    }
    var sum = Sha256.newDigest();
    sum.update(fixed);
    if (!Arrays.equals(sum.digest(json), expected)) {
      throw Damage.corrupted(name);
    }
    if (format != FORMAT) {
      throw new UserError(name + " has backup format " + format + ", but this release reads format " + FORMAT
          + ": install the release that wrote it, or a later one");
    }
    return new Read(Records.decode(json, Header.class).orElseThrow(() -> Damage.corrupted(name)),
        ByteBuffer.allocate(FIXED_BYTES + length + CHECKSUM_BYTES).put(fixed).put(json).put(expected));
  }
}
