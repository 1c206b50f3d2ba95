package dev.keelson.agent.pod.probe.wire;

import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ResponseHead;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/**
 * The response of an HTTP server.
 *
 * @param location the redirect target; empty if there is none
 * @param body the first 10 KiB of the body
 */
public record HttpReply(int status, String location, String body) {
  private static final int BODY_MAX = 10 << 10;

  static HttpReply read(ClientConnection connection, ResponseHead head) throws IOException {
    return new HttpReply(
        head.status(), head.first("location"), body(connection.input(), head.contentLength().orElse(-1)));
  }

  /** Drains the start of the body, because a server gets an error if the connection closes while it writes. */
  private static String body(InputStream in, long length) throws IOException {
    try {
      long readable = length < 0 ? in.available() : length;
      return new String(in.readNBytes((int) Math.min(readable, BODY_MAX)), StandardCharsets.UTF_8);
    } catch (SocketTimeoutException timeout) {
      throw new IOException(
          "context deadline exceeded (Client.Timeout or context cancellation while reading body)", timeout);
    }
  }
}
