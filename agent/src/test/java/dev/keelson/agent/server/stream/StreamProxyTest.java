package dev.keelson.agent.server.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.server.stream.StreamProxy.StreamOptions;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class StreamProxyTest {
  private static final int READ_MILLIS_MAX = 60_000;
  private static final StreamOptions ALL = new StreamOptions(true, true, true, false);

  private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final FakeRuntime runtime = new FakeRuntime();
  private final HttpServer server = HttpServer.open(
      ListenAddress.plain(List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))), List.of(),
      call -> Threads.start("call", () -> answer(call)), HttpServerLimits.DEFAULT, CallMetrics.NONE, Runnable::run);

  StreamProxyTest() throws IOException {}

  @AfterEach
  void end() throws IOException {
    client.shutdownNow();
    server.close();
    runtime.close();
  }

  private void answer(HttpCall call) {
    try {
      StreamProxy.requireUpgrade(call);
      if (call.path().equals("/echo")) {
        StreamProxy.toPorts(call, runtime.place("/echo"));
      } else {
        StreamProxy.toProcess(call, runtime.place(call.path()), ALL);
      }
    } catch (Refusal refused) {
      call.respond(refused.code(), "text/plain", refused.text().getBytes(UTF_8));
    } catch (IOException | InterruptedException broken) {
      throw new AssertionError(broken);
    }
  }

  /** A test that waits for what does not come fails, and says where. */
  private Socket connect() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), port());
    socket.setSoTimeout(READ_MILLIS_MAX);
    return socket;
  }

  /** A WebSocket, message by message; the last is its farewell. */
  private static final class Messages implements WebSocket.Listener {
    private final BlockingQueue<String> arrived = new LinkedBlockingQueue<>();
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean last) {
      var bytes = new byte[data.remaining()];
      data.get(bytes);
      message.writeBytes(bytes);
      if (last) {
        arrived.add(message.toString(UTF_8));
        message.reset();
      }
      socket.request(1);
      return CompletableFuture.completedStage(socket);
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
      arrived.add("closed " + status);
      return CompletableFuture.completedStage(socket);
    }
  }

  private WebSocket connect(String path, String protocol, Messages messages) {
    var address = URI.create("ws://127.0.0.1:" + port() + path);
    return client.newWebSocketBuilder().subprotocols(protocol).buildAsync(address, messages).join();
  }

  private int port() {
    return server.addresses().getFirst().getPort();
  }

  /** The first byte says which channel. */
  private static ByteBuffer bytes(int channel, String text) {
    return ByteBuffer.wrap(((char) channel + text).getBytes(ISO_8859_1));
  }

  @Test
  void channels_of_a_websocket_are_streams_to_the_runtime_and_standard_input_can_end() throws Exception {
    var messages = new Messages();
    var socket = connect("/exec", "v5.channel.k8s.io", messages);
    assertEquals("v5.channel.k8s.io", socket.getSubprotocol());
    assertTrue(runtime.head().contains("X-Stream-Protocol-Version: v4.channel.k8s.io\r\n"));
    socket.sendBinary(bytes(0, "hello"), true).join();
    assertEquals("\1HELLO", messages.arrived.take());
    var much = "x".repeat(100_000);
    socket.sendBinary(bytes(0, much.substring(0, 30_000)), false).join();
    socket.sendBinary(ByteBuffer.wrap(much.substring(30_000).getBytes(UTF_8)), true).join();
    assertEquals(much.length(), length(messages, much.length()));
    socket.sendBinary(bytes(255, "\0"), true).join();
    assertEquals("\3" + FakeRuntime.ENDED, messages.arrived.take());
    assertEquals("closed 1000", messages.arrived.take());
  }

  /** Of what comes on the channel of standard output, in however many messages. */
  private static int length(Messages messages, int expected) throws InterruptedException {
    int length = 0;
    while (length < expected) {
      length += messages.arrived.take().length() - 1;
    }
    return length;
  }

  /** Lines of HTTP, and the empty one after them. */
  private static String head(String... lines) {
    return String.join("\r\n", lines) + "\r\n\r\n";
  }

  @Test
  void bytes_inside_of_a_websocket_are_taken_out_of_it() throws Exception {
    try (var socket = connect()) {
      send(socket, head("GET /echo HTTP/1.1", "Host: h", "Connection: Upgrade", "Upgrade: websocket",
          "Sec-WebSocket-Version: 13", "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
          "Sec-WebSocket-Protocol: SPDY/3.1+portforward.k8s.io"));
      assertEquals(head("HTTP/1.1 101 Switching Protocols", "Upgrade: websocket", "Connection: Upgrade",
          "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=",
          "Sec-WebSocket-Protocol: SPDY/3.1+portforward.k8s.io"), receive(socket, 182));
      assertTrue(runtime.head().contains("X-Stream-Protocol-Version: portforward.k8s.io\r\n"));
      send(socket, "\u0082\u0082\0\0\0\0ab");
      assertEquals("\u0082\2ab", receive(socket, 4));
      send(socket, "\u0089\u0081\0\0\0\0p");
      assertEquals("\u008a\1p", receive(socket, 3));
      send(socket, "\u0088\u0080\0\0\0\0");
      assertEquals("\u0088\2\3\u00e8", receive(socket, 4));
    }
  }

  private static void send(Socket socket, String octets) throws IOException {
    socket.getOutputStream().write(octets.getBytes(ISO_8859_1));
  }

  private static String receive(Socket socket, int length) throws IOException {
    return new String(socket.getInputStream().readNBytes(length), ISO_8859_1);
  }

  @Test
  void what_the_runtime_understands_passes_as_it_is() throws Exception {
    try (var socket = connect()) {
      var out = socket.getOutputStream();
      out.write(("POST /echo?a=b HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer secret\r\nConnection: Upgrade\r\n"
          + "Upgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: one\r\nX-Stream-Protocol-Version: two\r\n\r\nahead")
              .getBytes(UTF_8));
      var head = "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\nahead";
      assertEquals(head, new String(socket.getInputStream().readNBytes(head.length()), UTF_8));
      var asked = runtime.head();
      assertTrue(asked.contains("version: one\r\n") && asked.contains("version: two\r\n"), asked);
      assertFalse(asked.contains("secret"), asked);
      var much = new byte[300_000];
      new Random(1).nextBytes(much);
      var sending = Threads.start("sender", () -> write(out, much));
      assertArrayEquals(much, socket.getInputStream().readNBytes(much.length));
      sending.join();
    }
  }

  private static void write(OutputStream out, byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }

  @Test
  void a_runtime_that_refuses_is_heard_by_the_client() throws Exception {
    try (var socket = connect()) {
      socket.getOutputStream().write(
          head("POST /no HTTP/1.1", "Host: h", "Connection: close, Upgrade", "Upgrade: SPDY/3.1").getBytes(UTF_8));
      var answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      assertTrue(answer.startsWith("HTTP/1.1 403 Forbidden\r\n"), answer);
      assertTrue(answer.contains("X-Accepted-Stream-Protocol-Versions: v4\r\n"), answer);
      assertTrue(answer.endsWith("\r\n\r\nnot so"), answer);
    }
  }

  @Test
  void a_command_without_a_client_is_waited_for() throws Exception {
    var refused = assertThrows(IOException.class, () -> Command.run(runtime.place("/no")));
    assertEquals("not so", refused.getMessage());
  }

  @Test
  void whoever_does_not_change_protocols_is_told_to() throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/exec")).build();
    var answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(400, answer.statusCode());
    assertEquals("Upgrade request required", answer.body());
  }

  @Test
  void a_websocket_that_the_runtime_cuts_ends_with_a_failure() throws Exception {
    var messages = new Messages();
    connect("/cut", "v5.channel.k8s.io", messages);
    assertEquals("\3" + new String(ExitStatus.lost(), UTF_8), messages.arrived.take());
    assertEquals("closed 1011", messages.arrived.take());
  }

  @Test
  void the_error_stream_of_spdy_is_never_empty_and_ends_with_a_failure_when_the_runtime_cuts_it() throws Exception {
    try (var socket = connect()) {
      send(socket, head("POST /cut HTTP/1.1", "Host: h", "Connection: Upgrade", "Upgrade: SPDY/3.1"));
      var head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append(receive(socket, 1));
      }
      var streams = new SpdyStreams(socket.getInputStream(), socket.getOutputStream());
      streams.openStream("stdout");
      int error = streams.openStream("error");
      streams.openStream("stderr");

      var received = new ArrayList<String>();
      for (var data = streams.next(); data.isPresent(); data = streams.next()) {
        received.add(data.get().stream + ":" + new String(data.get().bytes, UTF_8));
      }
      assertEquals(List.of(error + ": ", error + ":" + new String(ExitStatus.lost(), UTF_8)), received);
    }
  }
}
