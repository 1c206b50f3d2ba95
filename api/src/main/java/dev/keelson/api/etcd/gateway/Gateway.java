package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.serving.grpc.CallContext;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.grpc.InProcessCalls;
import dev.keelson.serving.grpc.Timeout;
import dev.keelson.serving.grpc.message.MessageSize;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import dev.keelson.serving.http.WebSocket;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Serves the gRPC services as JSON, by {@code POST /v3/...} and over WebSocket. Thread-safe. */
public final class Gateway implements HttpHandler {
  private static final String V3_PREFIX = "/v3/";
  private static final String V3BETA_PREFIX = "/v3beta/";

  /** The prefix of all gateway paths, including unknown ones. */
  public static final List<String> PREFIXES = List.of(V3_PREFIX, V3BETA_PREFIX);

  private static final String METADATA = "grpc-metadata-";
  private static final String TIMEOUT = "grpc-timeout";

  private final InProcessCalls services;
  private final int messageBytesMax;
  private final Executor readers;
  private final CallLimiter slots;

  /**
   * Creates a gateway to these services.
   *
   * @param messageBytesMax the size limit of a request as protobuf, the same as for gRPC clients
   * @param callsMax the number of concurrent calls, including streams; further calls wait
   * @param readers the threads that read responses too large for memory; they may block
   */
  public Gateway(InProcessCalls services, int messageBytesMax, long callsMax, Executor readers) {
    this.services = services;
    this.messageBytesMax = messageBytesMax;
    this.readers = readers;
    this.slots = new CallLimiter(callsMax, readers);
  }

  @Override
  public void handle(HttpCall call) {
    handle(call, CallContext.attributes(call));
  }

  /** Handles a request, passing these connection attributes to the services. */
  public void handle(HttpCall call, Attributes connection) {
    String path = call.path().startsWith(V3BETA_PREFIX) ? V3_PREFIX + call.path().substring(V3BETA_PREFIX.length())
        : call.path();
    Optional<String> method = Routes.method(path);
    if (call.wantsWebSocket()) {
      openWebSocket(call, connection, method);
    } else if (method.isEmpty()) {
      TextResponses.error(call, 404, "Not Found");
    } else if (!call.method().equals("POST")) {
      TextResponses.notAllowed(call, "");
    } else {
      var replies = new HttpReplies(call);
      services.method(method.get()).ifPresentOrElse(
          found -> run(call, connection, found, call.body(), replies, InProcessCall::halfClose),
          () -> replies.sendError(Status.UNIMPLEMENTED.withDescription("unknown method " + method.get())));
    }
  }

  /** As in etcd, any method can be called over WebSocket, and a stream accepts requests while the socket is open. */
  private void openWebSocket(HttpCall call, Attributes connection, Optional<String> method) {
    WebSocket socket = call.openWebSocket(SocketToken.responseHeaders(call));
    var replies = new SocketReplies(socket.responses());
    method.flatMap(services::method).ifPresentOrElse(
        found -> socket.next(first -> run(call, connection, found, first, replies, inner -> {
          if (found.getMethodDescriptor().getType().clientSendsOneMessage()) {
            inner.halfClose();
          } else {
            new SocketRequestReader(socket, inner, message -> requests(message, found.getMethodDescriptor())).listen();
          }
        })),
        () -> replies.send(TextResponses.bytes("Not Found")));
  }

  /** Calls the service with the requests of {@code body}, and passes the started call to the callback. */
  private <Q, R> void run(
      HttpCall call, Attributes connection, ServerMethodDefinition<Q, R> definition, byte[] body, Replies replies,
      Consumer<InProcessCall<Q, R>> onStarted) {
    var method = definition.getMethodDescriptor();
    OptionalLong timeoutNanos;
    List<Message> requests;
    try {
      timeoutNanos = timeoutNanos(call);
      requests = requests(body, method);
    } catch (StatusException refused) {
      replies.sendError(refused.getStatus());
      return;
    }
    InProcessCall.Caller responder = method.getType() == MethodType.UNARY
        ? new UnaryResponder(replies, responseType(method), readers)
        : new StreamResponder(replies, responseType(method));
    var metadata = metadata(call);
    var started = new CompletableFuture<InProcessCall<Q, R>>();
    var slot = slots.newSlot(own -> {
      var inner = services.start(definition, metadata, connection, responder);
      inner.whenEnded(own::leave);
      timeoutNanos.ifPresent(inner::setTimeout);
      requests.forEach(inner::sendObject);
      onStarted.accept(inner);
      started.complete(inner);
    });
    replies.onDisconnect(() -> {
      slot.leave();
      var _ = started.thenAccept(InProcessCall::cancel);
    });
    slots.enter(slot);
  }

  private static OptionalLong timeoutNanos(HttpCall call) throws StatusException {
    var text = call.header(TIMEOUT).orElse("");
    var nanos = Timeout.nanos(text);
    if (nanos.isEmpty() && !text.isEmpty()) {
      throw Status.INVALID_ARGUMENT.withDescription("invalid grpc-timeout: " + text).asException();
    }
    return nanos;
  }

  private List<Message> requests(byte[] body, MethodDescriptor<?, ?> method) throws StatusException {
    boolean unary = method.getType() == MethodType.UNARY;
    List<Message> requests;
    try {
      requests = unary || method.getType() == MethodType.SERVER_STREAMING
          ? List.of(RequestJson.parseFirst(body, prototype(method)))
          : RequestJson.parseAll(body, prototype(method));
    } catch (BadJson bad) {
      // etcd starts a stream before it reads the first request, and so reports UNKNOWN.
      throw (unary ? Status.INVALID_ARGUMENT : Status.UNKNOWN).withDescription(bad.reason()).asException();
    }
    for (var request : requests) {
      if (request.getSerializedSize() > messageBytesMax) {
        throw MessageSize.refusal(request.getSerializedSize(), messageBytesMax).asException();
      }
    }
    return requests;
  }

  private static Message prototype(MethodDescriptor<?, ?> method) {
    if (method.getRequestMarshaller() instanceof PrototypeMarshaller<?> marshaller
        && marshaller.getMessagePrototype() instanceof Message prototype) {
      return prototype;
    }
    throw noProtobuf(method);
  }

  private static Descriptor responseType(MethodDescriptor<?, ?> method) {
    if (method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema) {
      return schema.getMethodDescriptor().getOutputType();
    }
    throw noProtobuf(method);
  }

  private static IllegalStateException noProtobuf(MethodDescriptor<?, ?> method) {
    return new IllegalStateException(method.getFullMethodName() + " was not generated from a .proto file");
  }

  /** Builds the gRPC metadata from the token and the {@code Grpc-Metadata-} headers. */
  private static Metadata metadata(HttpCall call) {
    var metadata = new Metadata();
    for (String name : call.headerNames()) {
      String plain = name.toLowerCase(Locale.ROOT);
      if (plain.equals("authorization")) {
        put(metadata, plain, call.headers(name));
      } else if (plain.startsWith(METADATA) && !plain.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
        put(metadata, plain.substring(METADATA.length()), call.headers(name));
      }
    }
    SocketToken.of(call).ifPresent(token -> put(metadata, "authorization", List.of(token)));
    return metadata;
  }

  private static void put(Metadata metadata, String name, List<String> values) {
    var key = Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    values.forEach(value -> metadata.put(key, value));
  }
}
