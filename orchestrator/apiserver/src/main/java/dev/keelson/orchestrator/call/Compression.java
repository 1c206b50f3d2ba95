package dev.keelson.orchestrator.call;

import dev.keelson.console.CsrfCheck;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses long responses. */
final class Compression {
  private Compression() {}

  /** Compresses the body if that is worthwhile, and then adds the encoding to {@code headers}. */
  static byte[] apply(HttpCall call, byte[] body, List<Header> headers) {
    if (!isLong(call, body) || !acceptsGzip(call)) {
      return body;
    }
    addGzipHeaders(headers);
    return gzip(body);
  }

  private static boolean isLong(HttpCall call, byte[] body) {
    return body.length > Limits.PLAIN_BYTES_MAX
        || (body.length > Limits.CONSOLE_PLAIN_BYTES_MAX && call.header(CsrfCheck.HEADER).isPresent());
  }

  static void addGzipHeaders(List<Header> headers) {
    headers.add(new Header("content-encoding", "gzip"));
    headers.add(new Header("vary", "Accept-Encoding"));
  }

  static OutputStream compress(OutputStream out) throws IOException {
    return new FastGzip(out);
  }

  static boolean acceptsGzip(HttpCall call) {
    return call.method().equals("GET")
        && call.header("accept-encoding").filter(all -> all.contains("gzip")).isPresent();
  }

  private static byte[] gzip(byte[] body) {
    var compressed = new ByteArrayOutputStream(body.length / 4);
    try (var gzip = new FastGzip(compressed)) {
      gzip.write(body);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return compressed.toByteArray();
  }

  /** Uses the fastest level, because the network is rarely the bottleneck. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, 16 << 10);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
