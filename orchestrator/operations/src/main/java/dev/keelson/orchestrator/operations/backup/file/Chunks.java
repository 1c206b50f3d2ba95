package dev.keelson.orchestrator.operations.backup.file;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and decrypts the body of a backup, as length-prefixed ChaCha20-Poly1305 chunks. Only the last one is shorter
 * than the maximum. A chunk's number is its nonce and the header is its associated data, so nothing can be reordered,
 * cut off or relabelled without the key. Each stream is for one thread.
 */
final class Chunks {
  static final int KEY_BYTES = 32;

  private static final int PLAIN_BYTES = 64 << 10;
  private static final int TAG_BYTES = 16;
  private static final int NONCE_BYTES = 12;

  private final SecretKeySpec key;
  private final byte[] header;

  /** The key must be used for one backup only. */
  Chunks(byte[] key, byte[] header) {
    this.key = new SecretKeySpec(key, "ChaCha20");
    this.header = header;
  }

  /** Closing the result writes the last chunk, and leaves {@code target} open. */
  OutputStream encrypting(OutputStream target) {
    return new Encrypting(new DataOutputStream(target));
  }

  InputStream decrypting(InputStream source, String name) {
    return new Decrypting(new DataInputStream(source), name);
  }

  /** Reads past all chunks, which needs no key. */
  static void skip(InputStream source, String name) throws IOException {
    var in = new DataInputStream(source);
    int length;
    do {
      length = next(in, name).length;
    } while (length == PLAIN_BYTES + TAG_BYTES);
  }

  private static byte[] next(DataInputStream in, String name) throws IOException {
    try {
      int length = in.readInt();
      if (length < TAG_BYTES || length > PLAIN_BYTES + TAG_BYTES) {
        throw Damage.corrupted(name);
      }
      var chunk = new byte[length];
      in.readFully(chunk);
      return chunk;
    } catch (EOFException _) {
      throw Damage.truncated(name);
    }
  }

  private byte[] crypt(int mode, long number, byte[] input, int length, String name) {
    try {
      var cipher = Cipher.getInstance("ChaCha20-Poly1305");
      cipher.init(mode, key, new IvParameterSpec(ByteBuffer.allocate(NONCE_BYTES).putLong(number).array()));
      cipher.updateAAD(header);
      return cipher.doFinal(input, 0, length);
    } catch (AEADBadTagException _) {
      throw Damage.corrupted(name);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("the Java runtime does not support ChaCha20-Poly1305", impossible);
    }
  }

  private final class Encrypting extends OutputStream {
    private final DataOutputStream out;
    private final ByteBuffer plain = ByteBuffer.allocate(PLAIN_BYTES);
    private long number;

    Encrypting(DataOutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int part = Math.min(length - done, plain.remaining());
        plain.put(bytes, offset + done, part);
        done += part;
        if (!plain.hasRemaining()) {
          writeChunk();
        }
      }
    }

    @Override
    public void close() throws IOException {
      writeChunk();
    }

    private void writeChunk() throws IOException {
      byte[] chunk = crypt(Cipher.ENCRYPT_MODE, number++, plain.array(), plain.position(), "");
      plain.clear();
      out.writeInt(chunk.length);
      out.write(chunk);
    }
  }

  private final class Decrypting extends InputStream {
    private final DataInputStream in;
    private final String name;
    private ByteBuffer plain = ByteBuffer.allocate(PLAIN_BYTES).position(PLAIN_BYTES);
    private long number;

    Decrypting(DataInputStream in, String name) {
      this.in = in;
      this.name = name;
    }

    @Override
    public int read() throws IOException {
      return fill() ? plain.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (!fill()) {
        return -1;
      }
      int part = Math.min(length, plain.remaining());
      plain.get(bytes, offset, part);
      return part;
    }

    private boolean fill() throws IOException {
      if (!plain.hasRemaining() && plain.limit() == PLAIN_BYTES) {
        byte[] chunk = next(in, name);
        plain = ByteBuffer.wrap(crypt(Cipher.DECRYPT_MODE, number++, chunk, chunk.length, name));
      }
      return plain.hasRemaining();
    }
  }
}
