package dev.keelson.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.BytesValue;
import dev.keelson.serving.grpc.CallMetrics;
import dev.keelson.serving.http.BlockingWebSocket;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.Tunnel;
import dev.keelson.serving.http.WebSocket;
import dev.keelson.serving.http.client.ClientConnection;
import dev.keelson.serving.http.client.ClientRequest;
import dev.keelson.serving.http.client.Strictness;
import dev.keelson.serving.http.h2.RequestBudget;
import dev.keelson.serving.http.server.HttpServerLimits;
import dev.keelson.serving.http.server.ListenAddress;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** The server's side of a connection, with the handlers that every server of the product has. */
final class HttpTargets {
  private static final int BODY_BYTES_MAX = 1 << 20;

  private HttpTargets() {}

  /** Returns the server's output. All memory that was counted for requests must be returned afterwards. */
  private static byte[] serve(HttpHandler handler, List<ServerServiceDefinition> services, byte[] input, int readBytes)
      throws Exception {
    var pipelines = Internals.create("serving.http.server.Pipelines", services, handler,
        HttpServerLimits.DEFAULT.withBodyBytesMax(BODY_BYTES_MAX), CallMetrics.NONE, (Executor) Runnable::run);
    var connection = new MemoryConnection();
    Internals.call(pipelines, "open", connection.channel, ListenAddress.plain(connection.channel.localAddress()));
    var output = connection.exchange(input, readBytes);
    assertEquals(0, ((RequestBudget) Internals.field(pipelines, "budget")).held(), "bytes that are still counted");
    return output;
  }

  private static HttpHandler recording(List<String> requests) {
    return call -> {
      var headers = call.headerNames().stream().distinct().limit(8).map(name -> name + call.headers(name)).toList();
      requests.add(String.join(" ", call.method(), call.path(), call.query().toString(), headers.toString(),
          new String(call.body(), ISO_8859_1)));
      call.respond(200, "text/plain", call.body());
    };
  }

  private static byte[] after(String start, byte[] input) {
    return (start + new String(input, ISO_8859_1)).getBytes(ISO_8859_1);
  }

  /** The requests do not depend on how TCP splits the bytes. The input is also a response to the HTTP client. */
  static final class Http1 implements FuzzTarget {
    @Override
    public void check(byte[] input) throws Exception {
      var whole = new ArrayList<String>();
      var split = new ArrayList<String>();
      var output = new String(serve(recording(whole), List.of(), input, HttpLimits.READ_BYTES_MAX), ISO_8859_1);
      serve(recording(split), List.of(), input, MemoryConnection.smallReads(input));
      assertEquals(whole, split);
      boolean isHttp2 = new String(input, ISO_8859_1).startsWith(Http2.PREFACE);
      assertTrue(isHttp2 || output.isEmpty() || output.startsWith("HTTP/1."), output);
      for (var parsing : Strictness.values()) {
        checkAsResponse(input, parsing);
      }
    }

    private static void checkAsResponse(byte[] input, Strictness parsing) {
      var in = new ByteArrayInputStream(input);
      try (var connection = new ClientConnection(in, in, OutputStream.nullOutputStream())) {
        var head = connection.send(new ClientRequest("GET", "/", "h", List.of(), new byte[0]), parsing);
        assertTrue(connection.body(head).readAllBytes().length < input.length);
      } catch (IOException invalid) {
        assertNotNull(invalid.getMessage());
      }
    }
  }

  /** The input is the frames after the client's settings, for HTTP requests and gRPC calls. */
  static final class Http2 implements FuzzTarget {
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final String SETTINGS = "\0\0\0\4\0\0\0\0\0";
    private static final int FRAME_HEAD_BYTES = 9;

    private final List<ServerServiceDefinition> services = List.of(ServerServiceDefinition.builder("s")
        .addMethod(method("s/unary", MethodDescriptor.MethodType.UNARY), ServerCalls.asyncUnaryCall((request, to) -> {
          to.onNext(request);
          to.onCompleted();
        }))
        .addMethod(method("s/stream", MethodDescriptor.MethodType.BIDI_STREAMING),
            ServerCalls.asyncBidiStreamingCall(Echo::new))
        .build());

    private record Echo(StreamObserver<BytesValue> to) implements StreamObserver<BytesValue> {
      @Override
      public void onNext(BytesValue message) {
        to.onNext(message);
      }

      @Override
      public void onError(Throwable cancelled) {}

      @Override
      public void onCompleted() {
        to.onCompleted();
      }
    }

    private static MethodDescriptor<BytesValue, BytesValue> method(String name, MethodDescriptor.MethodType type) {
      var marshaller = ProtoUtils.marshaller(BytesValue.getDefaultInstance());
      return MethodDescriptor.newBuilder(marshaller, marshaller).setType(type).setFullMethodName(name).build();
    }

    @Override
    public void check(byte[] input) throws Exception {
      int readBytes = input.length % 2 == 0 ? HttpLimits.READ_BYTES_MAX : MemoryConnection.smallReads(input);
      var frames = Unpooled.wrappedBuffer(
          serve(recording(new ArrayList<>()), services, after(PREFACE + SETTINGS, input), readBytes));
      while (frames.isReadable()) {
        var frame = frames.readSlice(FRAME_HEAD_BYTES + frames.getUnsignedMedium(frames.readerIndex()));
        if (frame.getByte(3) == Http2FrameTypes.GO_AWAY) {
          // Netty turns an unexpected exception into this code.
          assertNotEquals(Http2Error.INTERNAL_ERROR.code(), frame.getUnsignedInt(FRAME_HEAD_BYTES + Integer.BYTES),
              frame.toString(ISO_8859_1));
        }
      }
    }

    /** The buffer of a gRPC message is allocated when its length arrives, within the budget of all requests. */
    @Override
    public long baseBytesMax() {
      return 8L * HttpServerLimits.DEFAULT.messageBytesMax();
    }
  }

  /** The input is the frames after the handshake. Both implementations must read the same messages. */
  static final class WebSockets implements FuzzTarget {
    private static final String HANDSHAKE = """
        GET / HTTP/1.1
        Host: h
        Connection: Upgrade
        Upgrade: websocket
        Sec-WebSocket-Version: 13
        Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==

        """.replace("\n", "\r\n");

    private record MemoryTunnel(InputStream input, OutputStream output) implements Tunnel {
      @Override
      public void close() {}
    }

    @Override
    public void check(byte[] input) throws Exception {
      var strict = new ArrayList<String>();
      var output = serve(call -> readAll(call.openWebSocket(List.of()), strict), List.of(), after(HANDSHAKE, input),
          MemoryConnection.smallReads(input) * 8);
      assertTrue(new String(output, ISO_8859_1).startsWith("HTTP/1.1 101"));

      var lenient = new ArrayList<String>();
      try (var socket = blocking(input)) {
        for (var message = socket.next(); message.isPresent(); message = socket.next()) {
          lenient.add(new String(message.get(), ISO_8859_1));
        }
      } catch (IOException _) {
        // The error for invalid and truncated frames.
      }
      assertEquals(strict, lenient.stream().limit(strict.size()).toList());
      try (var socket = blocking(input)) {
        socket.awaitClose();
      } catch (IOException _) {
        // As above.
      }
    }

    private static void readAll(WebSocket socket, List<String> messages) {
      socket.next(message -> {
        messages.add(new String(message, ISO_8859_1));
        readAll(socket, messages);
      });
    }

    private static BlockingWebSocket blocking(byte[] input) throws Exception {
      return (BlockingWebSocket) Internals.create("serving.http.BlockingWebSocket",
          new MemoryTunnel(new ByteArrayInputStream(input), OutputStream.nullOutputStream()));
    }
  }
}
