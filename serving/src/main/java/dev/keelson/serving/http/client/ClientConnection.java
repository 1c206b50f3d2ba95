package dev.keelson.serving.http.client;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Locale;

/**
 * An HTTP/1.1 client connection for one request at a time. The requesting thread uses it until the protocol is
 * upgraded; any thread may close it to abort a read or write.
 */
public final class ClientConnection implements AutoCloseable {
  private final Closeable socket;
  private final InputStream in;
  private final OutputStream out;

  public ClientConnection(Socket socket) throws IOException {
    this(socket, socket.getInputStream(), socket.getOutputStream());
  }

  /** Takes streams that wrap those of the socket, for example to enforce a deadline. */
  public ClientConnection(Closeable socket, InputStream in, OutputStream out) {
    this.socket = socket;
    this.in = new BufferedInputStream(in);
    this.out = out;
  }

  /**
   * Sends the request and reads the head of the final response.
   *
   * @throws MalformedResponseException if the response is not valid HTTP/1
   * @throws java.io.EOFException if the server closes the connection before the head is complete
   */
  public ResponseHead send(ClientRequest request, Strictness parsing) throws IOException {
    request.writeTo(out);
    return new ResponseReader(in, parsing).read();
  }

  /** The response body without its framing. Reading fails if it is truncated; the caller limits its size. */
  public InputStream body(ResponseHead head) {
    if (isChunked(head)) {
      return new ChunkedInput(in);
    }
    var length = head.contentLength();
    return length.isPresent() ? new LimitedInput(in, length.getAsLong()) : in;
  }

  /** Consumes the end of a fully read body, and returns whether the connection can be reused. */
  public boolean finish(ResponseHead head) {
    if (head.first("connection").toLowerCase(Locale.ROOT).contains("close")) {
      return false;
    }
    try {
      // Trailers are too rare to be worth skipping.
      boolean isComplete = isChunked(head) ? ResponseReader.line(in).isEmpty() : head.contentLength().isPresent();
      return isComplete && in.available() == 0;
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean isChunked(ResponseHead head) {
    return head.first("transfer-encoding").toLowerCase(Locale.ROOT).contains("chunked");
  }

  /** The raw bytes after the response head. */
  public InputStream input() {
    return in;
  }

  /** The stream to the server after a protocol upgrade. */
  public OutputStream output() {
    return out;
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException gone) {
      // The connection is already lost.
    }
  }
}
