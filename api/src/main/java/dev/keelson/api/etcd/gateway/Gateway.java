package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import dev.keelson.api.etcd.page.Texts;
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
  private static final String NOW = "/v3/";
  private static final String OLDER = "/v3beta/";

  /** The prefix of all gateway paths, including unknown ones. */
  public static final List<String> PREFIXES = List.of(NOW, OLDER);

  private static final String METADATA = "grpc-metadata-";
  private static final String TIMEOUT = "grpc-timeout";

  private final InProcessCalls services;
  private final int messageBytesMax;
  private final Executor readers;
  private final Slots slots;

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
    this.slots = new Slots(callsMax, readers);
  }

  @Override
  public void handle(HttpCall call) {
    handle(call, CallContext.attributes(call));
  }

  /** Handles a request, passing these connection attributes to the services. */
  public void handle(HttpCall call, Attributes connection) {
    String path = call.path().startsWith(OLDER) ? NOW + call.path().substring(OLDER.length()) : call.path();
    Optional<String> method = Routes.method(path);
    if (call.wantsWebSocket()) {
      openWebSocket(call, connection, method);
    } else if (method.isEmpty()) {
      Texts.error(call, 404, "Not Found");
    } else if (!call.method().equals("POST")) {
      Texts.notAllowed(call, "");
    } else {
      var replies = new HttpReplies(call);
      services.method(method.get()).ifPresentOrElse(
          found -> run(call, connection, found, call.body(), replies, InProcessCall::halfClose),
          () -> replies.refusal(Status.UNIMPLEMENTED.withDescription("unknown method " + method.get())));
    }
  }

  /** As in etcd, any method can be called over WebSocket, and a stream accepts requests while the socket is open. */
  private void openWebSocket(HttpCall call, Attributes connection, Optional<String> method) {
    WebSocket socket = call.openWebSocket(SocketToken.answer(call));
    var replies = new SocketReplies(socket.answers());
    method.flatMap(services::method).ifPresentOrElse(
        found -> socket.next(first -> run(call, connection, found, first, replies, inner -> {
          if (found.getMethodDescriptor().getType().clientSendsOneMessage()) {
            inner.halfClose();
          } else {
            new Conversation(socket, inner, message -> requests(message, found.getMethodDescriptor())).listen();
          }
        })),
        () -> replies.whole(Texts.bytes("Not Found")));
  }

  /** Calls the service with the requests of {@code body}, and passes the started call to the callback. */
  private <Q, R> void run(
      HttpCall call, Attributes connection, ServerMethodDefinition<Q, R> definition, byte[] body, Replies replies,
      Consumer<InProcessCall<Q, R>> begun) {
    var method = definition.getMethodDescriptor();
    OptionalLong limitNanos;
    List<Message> requests;
    try {
      limitNanos = limitNanos(call);
      requests = requests(body, method);
    } catch (StatusException refused) {
      replies.refusal(refused.getStatus());
      return;
    }
    InProcessCall.Caller answer = method.getType() == MethodType.UNARY
        ? new UnaryAnswer(replies, answerType(method), readers)
        : new StreamAnswer(replies, answerType(method));
    var metadata = metadata(call);
    var started = new CompletableFuture<InProcessCall<Q, R>>();
    var slot = slots.of(own -> {
      var inner = services.start(definition, metadata, connection, answer);
      inner.whenOver(own::leave);
      limitNanos.ifPresent(inner::limit);
      requests.forEach(inner::sendObject);
      begun.accept(inner);
      started.complete(inner);
    });
    replies.onDisconnect(() -> {
      slot.leave();
      var _ = started.thenAccept(InProcessCall::cancel);
    });
    slots.enter(slot);
  }

  private static OptionalLong limitNanos(HttpCall call) throws StatusException {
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
          ? List.of(Requests.one(body, prototype(method)))
          : Requests.all(body, prototype(method));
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

  private static Descriptor answerType(MethodDescriptor<?, ?> method) {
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
