package dev.keelson.orchestrator.openapi;

import dev.keelson.orchestrator.resource.SoftLazy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * An encoded document. It is kept compressed, which nearly all clients accept: with many custom resources it can have a
 * hundred megabytes. Immutable; callers must not change the arrays.
 */
public final class EncodedDocument {
  private static final int BUFFER_BYTES = 64 << 10;

  /** Above this compressed size, the uncompressed form is not cached. */
  private static final int KEPT_BYTES_MAX = 2 << 20;

  private final String contentType;
  private final String hash;
  private final byte[] gzip;
  private final SoftLazy<byte[]> body = new SoftLazy<>(this::inflated);

  /** Writes a document piece by piece. */
  interface Body {
    void write(OutputStream out) throws IOException;
  }

  EncodedDocument(String contentType, String hash, Body body) {
    this.contentType = contentType;
    this.hash = hash;
    this.gzip = compress(body);
  }

  public String contentType() {
    return contentType;
  }

  /** Returns the content hash, for {@code ?hash=} and, in quotes, for {@code ETag}. */
  public String hash() {
    return hash;
  }

  /** Returns the uncompressed document, for clients that do not accept gzip. */
  public byte[] body() {
    return gzip.length > KEPT_BYTES_MAX ? inflated() : body.get();
  }

  private byte[] inflated() {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip), BUFFER_BYTES)) {
      return in.readAllBytes();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public byte[] gzip() {
    return gzip;
  }

  private static byte[] compress(Body body) {
    var compressed = new ByteArrayOutputStream();
    try (var out = new FastGzip(compressed)) {
      body.write(out);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return compressed.toByteArray();
  }

  /** The fastest level: its output is a third larger, and takes a third of the time. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
