package dev.keelson.orchestrator.cache.entry;

import java.io.ByteArrayOutputStream;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/** Compresses large objects while they are unused; CRDs and dashboards shrink to a tenth. */
final class EntryCompression {
  /** Smaller objects are read often and gain little. */
  static final int BYTES_MIN = 16 << 10;

  private EntryCompression() {}

  /** Returns the compressed text, or the text itself if compression saves less than half. */
  static byte[] compress(byte[] text) {
    var deflater = new Deflater(Deflater.BEST_SPEED, true);
    try {
      deflater.setInput(text);
      deflater.finish();
      var packed = new ByteArrayOutputStream(text.length / 8);
      var buffer = new byte[8 << 10];
      while (!deflater.finished()) {
        packed.write(buffer, 0, deflater.deflate(buffer));
        if (packed.size() > text.length / 2) {
          return text;
        }
      }
      return packed.toByteArray();
    } finally {
      deflater.end();
    }
  }

  /** @param length the uncompressed length */
  static byte[] decompress(byte[] packed, int length) {
    var inflater = new Inflater(true);
    try {
      inflater.setInput(packed);
      var text = new byte[length];
      int at = 0;
      while (at < length) {
        int more = inflater.inflate(text, at, length - at);
        if (more == 0) {
          throw new IllegalStateException("compressed object ends after " + at + " of " + length + " bytes");
        }
        at += more;
      }
      return text;
    } catch (DataFormatException impossible) {
      throw new IllegalStateException(impossible);
    } finally {
      inflater.end();
    }
  }
}
