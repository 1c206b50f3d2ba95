package dev.keelson.images.archive;

import dev.keelson.base.worker.Threads;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.HexFormat;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** Decompresses a stream, whose format it detects from the first bytes. */
final class Decompression {
  enum Format { NONE, GZIP, BZIP2, ZSTD, XZ }

  private static final int BUFFER_BYTES = 128 << 10;
  private static final int MAGIC_BYTES = 6;

  private Decompression() {}

  /** The stream must support marks. */
  static Format format(InputStream in) throws IOException {
    in.mark(MAGIC_BYTES);
    var start = HexFormat.of().formatHex(in.readNBytes(MAGIC_BYTES));
    in.reset();
    if (start.startsWith("1f8b08")) {
      return Format.GZIP;
    }
    if (start.matches("(28b52ffd|5.2a4d18).*")) { // the second is a skippable frame, with which pzstd begins
      return Format.ZSTD;
    }
    if (start.matches("425a683.3141")) {
      return Format.BZIP2;
    }
    return start.equals("fd377a585a00") ? Format.XZ : Format.NONE;
  }

  /** The result supports marks. Checksums are verified only if it is read to its end. */
  static InputStream open(InputStream compressed) throws IOException {
    var in = new BufferedInputStream(compressed, BUFFER_BYTES);
    return new BufferedInputStream(switch (format(in)) {
      case NONE -> in;
      case GZIP -> GzipCompressorInputStream.builder().setInputStream(in).setDecompressConcatenated(true).get();
      case BZIP2 -> new BZip2CompressorInputStream(in, true);
      case ZSTD -> pipeThrough("zstd", "zstd", in);
      case XZ -> pipeThrough("xz", "xz-utils", in);
    }, BUFFER_BYTES);
  }

  private static InputStream pipeThrough(String program, String debianPackage, InputStream in) throws BadArchive {
    Process process;
    try {
      process = new ProcessBuilder(program, "-dc").redirectError(ProcessBuilder.Redirect.DISCARD).start();
    } catch (IOException absent) {
      throw new BadArchive("is compressed with " + program + ", which is not installed: install the package "
          + debianPackage);
    }
    Threads.startPlatform(program, () -> {
      try (var input = process.getOutputStream()) {
        in.transferTo(input);
      } catch (IOException failed) {
        process.destroy(); // the reader reports the exit status
      }
    });
    return new Output(program, process);
  }

  /** The output of a program, which ends with an error if the program fails. */
  private static final class Output extends FilterInputStream {
    private final String program;
    private final Process process;

    Output(String program, Process process) {
      super(process.getInputStream());
      this.program = program;
      this.process = process;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      var count = in.read(buffer, offset, length);
      try {
        if (count < 0 && process.waitFor() != 0) {
          throw new IOException(program + " failed to decompress it");
        }
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
      return count;
    }

    @Override
    public void close() {
      process.destroy();
    }
  }
}
