package dev.keelson.serving.grpc;

import dev.keelson.serving.grpc.message.MessageWriter;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.h2.Stream;
import dev.keelson.serving.http.h2.StreamReader;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects grpc-java's {@link io.grpc.ServerCall} to an HTTP/2 stream.
 *
 * <p>The event loop owns all state, except the headers and message of a unary response, which the responding thread
 * owns until {@link #close}. The listener is called on the loop.
 */
final class GrpcCall<Q, R> extends ServerCall<Q, R> implements StreamReader {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcCall.class);

  /** The stages of a call, in order. A call never returns to an earlier one. */
  private enum Stage {
    /** The application may send. */
    OPEN,
    /** The application has closed the call, but earlier messages are still being produced. */
    ENDING,
    /** The trailers have been written to the connection. */
    TRAILED,
    /** The listener has been notified of the result. */
    OVER
  }

  private final Stream stream;
  private final MethodDescriptor<Q, R> method;
  private final CallSettings settings;
  private final String authority;
  private final long startedNanos;
  private final Context.CancellableContext context;
  private final CallTasks callTasks;
  private final Requests<Q> requests;
  private final Responses<R> responses;
  private final ListenerInvoker<Q> invoker;

  private Stage stage = Stage.OPEN;

  /** Throws IllegalArgumentException when the headers are malformed. */
  GrpcCall(
      Stream stream,
      ServerMethodDefinition<Q, R> definition,
      CallSettings settings,
      Http2Headers headers,
      boolean gzip) {
    this.stream = stream;
    this.method = definition.getMethodDescriptor();
    this.settings = settings;
    this.authority = String.valueOf(headers.authority());
    this.startedNanos = stream.nanos();
    this.context = CallContext.of(headers.get(Headers.TIMEOUT), stream.loop());
    this.invoker = new ListenerInvoker<>(context, method.getFullMethodName(), this::abort);
    this.callTasks = new CallTasks(stream.loop());
    this.requests = new Requests<>(stream, method, settings, gzip, new RequestListener());
    this.responses = new Responses<>(stream, method, settings, new WriterListener());
  }

  void start(ServerCallHandler<Q, R> handler, Http2Headers headers, Metadata metadata) {
    settings.metrics().callStarted(method);
    runOrAbort(() -> requests.open(headers));
    if (context.getDeadline() != null) {
      context.addListener(this::contextEnded, Runnable::run);
    }
    if (stage == Stage.OPEN) {
      invoker.start(() -> handler.startCall(this, metadata));
    }
  }

  // ---- from the client, on the loop

  @Override
  public void received(ByteBuf chunk, boolean last) {
    runOrAbort(() -> requests.received(chunk, last));
  }

  @Override
  public void failIfStalled(long beforeNanos, boolean lowMemory) {
    runOrAbort(() -> requests.failIfStalled(beforeNanos, lowMemory));
  }

  @Override
  public void closed() {
    if (stage == Stage.OPEN || stage == Stage.ENDING) {
      cancel(Status.CANCELLED);
    }
  }

  @Override
  public void drain() {
    if (!method.getType().serverSendsOneMessage()) {
      abort(Status.UNAVAILABLE.withDescription("transport is closing"));
    }
  }

  /** Runs a step, and aborts the call if the step throws a status. */
  private void runOrAbort(Runnable step) {
    try {
      step.run();
    } catch (StatusRuntimeException unacceptable) {
      abort(unacceptable.getStatus());
    }
  }

  private void contextEnded(Context ended) {
    if (ended.cancellationCause() instanceof TimeoutException) {
      abort(Timeout.EXCEEDED);
    }
  }

  // ---- from the application, on any thread

  @Override
  public void request(int messages) {
    Runnable step = () -> runOrAbort(() -> requests.addDemand(messages));
    if (method.getType().serverSendsOneMessage()) {
      callTasks.run(() -> stream.budget().whenResponsesAreRead(step));
    } else {
      callTasks.run(step);
    }
  }

  @Override
  public void sendHeaders(Metadata headers) {
    if (method.getType().serverSendsOneMessage()) {
      responses.holdUnary(headers);
    } else {
      callTasks.run(() -> whileOpen(() -> responses.writeHeaders(headers)));
    }
  }

  @Override
  public void sendMessage(R message) {
    var encoded = responses.encode(message);
    if (method.getType().serverSendsOneMessage()) {
      responses.holdUnary(encoded);
    } else {
      callTasks.run(() -> write(encoded));
    }
  }

  @Override
  public void close(Status status, Metadata trailers) {
    callTasks.run(() -> end(status, trailers));
  }

  @Override
  public boolean isReady() {
    return responses.isWritable();
  }

  @Override
  public boolean isCancelled() {
    return responses.isStopped();
  }

  @Override
  public MethodDescriptor<Q, R> getMethodDescriptor() {
    return method;
  }

  @Override
  public String getAuthority() {
    return authority;
  }

  @Override
  public Attributes getAttributes() {
    return CallContext.attributes(stream);
  }

  // ---- to the client, on the loop

  private void whileOpen(Runnable step) {
    if (stage == Stage.OPEN) {
      runOrAbort(step);
    }
  }

  private void write(WireMessage message) {
    if (stage == Stage.OPEN) {
      runOrAbort(() -> responses.writeStreamed(message));
    } else {
      responses.discard(message);
    }
  }

  private void end(Status status, Metadata trailers) {
    whileOpen(() -> responses.writeReply(status));
    responses.discardReply();
    whileOpen(() -> {
      stage = Stage.ENDING;
      requests.stop();
      responses.finish(() -> {
        stage = Stage.TRAILED;
        writeTrailers(status, trailers);
      });
    });
  }

  private void writeTrailers(Status status, Metadata trailers) {
    responses.writeTrailers(status, trailers).addListener(written -> {
      if (!requests.ended()) {
        stream.reset(Http2Error.NO_ERROR); // RFC 9113, section 8.1: the rest of the request is not needed
      }
      if (stage == Stage.TRAILED && written.isSuccess()) {
        complete(status);
      } else if (stage == Stage.TRAILED) {
        cancel(Status.CANCELLED);
      }
    });
  }

  /** Cancels the call from the transport's side, and sends the status if the stream is between messages. */
  private void abort(Status cause) {
    if (stage == Stage.TRAILED || stage == Stage.OVER) {
      return;
    }
    boolean whole = !responses.isMidMessage();
    cancel(cause);
    if (whole) {
      writeTrailers(cause, new Metadata());
    } else {
      stream.reset(Http2Error.CANCEL);
    }
  }

  // ---- the outcome

  private void complete(Status status) {
    stage = Stage.OVER;
    settings.metrics().callEnded(method, status, stream.nanos() - startedNanos);
    context.cancel(null);
    responses.releaseBudget();
    invoker.notifyListener(Listener::onComplete);
  }

  private void cancel(Status cause) {
    stage = Stage.OVER;
    responses.stop();
    requests.stop();
    settings.metrics().callEnded(method, cause, stream.nanos() - startedNanos);
    context.cancel(null);
    responses.releaseBudget();
    invoker.notifyListener(Listener::onCancel);
  }

  private final class RequestListener implements Requests.Listener<Q> {
    @Override
    public void request(Q request) {
      invoker.notifyListener(to -> to.onMessage(request));
    }

    @Override
    public void halfClosed() {
      invoker.notifyListener(Listener::onHalfClose);
    }

    @Override
    public void admitted() {
      callTasks.runUnordered(() -> runOrAbort(requests::resume));
    }
  }

  private final class WriterListener implements MessageWriter.Listener {
    @Override
    public void sent(long bytes) {
      if (responses.sent(bytes) && stage == Stage.OPEN) {
        invoker.notifyListener(Listener::onReady);
      }
    }

    @Override
    public void writeFailed() {
      closed();
    }

    @Override
    public void failed(Throwable cause) {
      LOG.error("Failed to write the response of gRPC call {}", method.getFullMethodName(), cause);
      abort(Status.INTERNAL.withDescription("the server failed to write the response"));
    }
  }
}
