package dev.keelson.etcdctl.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.keelson.etcdctl.http2.Connection;
import dev.keelson.etcdctl.http2.Exchange;
import dev.keelson.etcdctl.http2.StreamEvent;
import dev.keelson.etcdctl.time.Deadline;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A running gRPC call. One thread may send while another receives. */
public final class Call<Q extends MessageLite, A extends MessageLite> implements AutoCloseable {
  /** gRPC over HTTP/2: a timeout has eight digits at most. */
  private static final long TIMEOUT_MICROS_MAX = 99_999_999;

  private final Rpc<Q, A> rpc;
  private final Exchange exchange;
  private final Runnable unavailable;
  private final MessageJoiner joiner;

  private Call(Rpc<Q, A> rpc, Exchange exchange, Runnable unavailable) {
    this.rpc = rpc;
    this.exchange = exchange;
    this.unavailable = unavailable;
    this.joiner = new MessageJoiner(rpc.limits().receiveBytes());
  }

  /**
   * Starts a call, and sends its deadline, if any, to the server.
   *
   * @param unavailable runs when the call fails because its server is unavailable
   */
  public static <Q extends MessageLite, A extends MessageLite> Call<Q, A> start(
      Rpc<Q, A> rpc, Metadata metadata, Connection connection, Deadline deadline, Runnable unavailable) {
    return new Call<>(rpc, connection.start(metadata.request(rpc.path(), timeout(deadline))), unavailable);
  }

  private static String timeout(Deadline deadline) {
    if (!deadline.isBounded()) {
      return "";
    }
    var micros = TimeUnit.NANOSECONDS.toMicros(deadline.nanosLeft());
    return micros <= TIMEOUT_MICROS_MAX ? micros + "u" : Math.min(micros / 1_000, TIMEOUT_MICROS_MAX) + "m";
  }

  /** A unary call: one request, one response. */
  public static <Q extends MessageLite, A extends MessageLite> A unary(
      Rpc<Q, A> rpc, Q request, Metadata metadata, Connection connection, Deadline deadline, Runnable unavailable)
      throws RpcException, InterruptedException {
    if (request.getSerializedSize() > rpc.limits().sendBytes()) {
      throw new RpcException(StatusCode.RESOURCE_EXHAUSTED, "trying to send message larger than max ("
          + request.getSerializedSize() + " vs. " + rpc.limits().sendBytes() + ")");
    }
    try (var call = start(rpc, metadata, connection, deadline, unavailable)) {
      call.send(request, true, deadline);
      return call.receiveSingle(deadline);
    }
  }

  /** Returns the response to a request that has already been sent. */
  public static <Q extends MessageLite, A extends MessageLite> A awaitResponse(
      Rpc<Q, A> rpc, Exchange exchange, Deadline deadline) throws RpcException, InterruptedException {
    try (var call = new Call<>(rpc, exchange, () -> {})) {
      return call.receiveSingle(deadline);
    }
  }

  private A receiveSingle(Deadline deadline) throws RpcException, InterruptedException {
    var response = receive(deadline);
    if (response == null) {
      throw new RpcException(StatusCode.INTERNAL, "the server closed the call without a response");
    }
    if (receive(deadline) != null) {
      throw new RpcException(StatusCode.INTERNAL, "the server sent more than one response to a unary call");
    }
    return response;
  }

  /** Errors are reported by {@link #receive}. */
  public void send(Q message, boolean last, Deadline deadline) throws InterruptedException {
    exchange.send(rpc.framed(message), last, deadline);
  }

  /** Returns the next message, or null if the call has ended with status OK. */
  public @Nullable A receive(Deadline deadline) throws RpcException, InterruptedException {
    try {
      return nextMessage(deadline);
    } catch (RpcException failed) {
      if (failed.code() == StatusCode.UNAVAILABLE) {
        unavailable.run();
      }
      throw failed;
    }
  }

  private @Nullable A nextMessage(Deadline deadline) throws RpcException, InterruptedException {
    while (true) {
      var message = joiner.next();
      if (message != null) {
        return parsed(message);
      }
      var arrival = exchange.receive(deadline);
      if (arrival == null) {
        throw new RpcException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
      }
      if (hasEnded(arrival)) {
        return null;
      }
    }
  }

  /** Avoids a pattern switch, for which Java would generate a class at every start, which takes 3 ms. */
  private boolean hasEnded(StreamEvent arrival) throws RpcException {
    if (arrival instanceof StreamEvent.Fields(var fields, var last)) {
      var status = Trailers.status(fields).or(() -> last ? Trailers.nonGrpcStatus(fields) : Optional.empty());
      if (status.isPresent() && !status.get().isOk()) {
        throw new RpcException(status.get());
      }
      return last;
    }
    if (arrival instanceof StreamEvent.Data(var bytes, _, var last)) {
      joiner.add(bytes);
      if (last) {
        throw new RpcException(StatusCode.INTERNAL, "the server closed the call without a gRPC status");
      }
      return false;
    }
    if (arrival instanceof StreamEvent.Reset(var code)) {
      throw new RpcException(Trailers.of(code));
    }
    var lost = (StreamEvent.Lost) arrival;
    throw new RpcException(new Status(StatusCode.UNAVAILABLE, "transport is closing"), lost.unprocessed());
  }

  private A parsed(ByteBuffer message) throws RpcException {
    try {
      return rpc.answers().parseFrom(message);
    } catch (InvalidProtocolBufferException malformed) {
      throw new RpcException(
          StatusCode.INTERNAL, "grpc: failed to unmarshal the received message " + malformed.getMessage());
    }
  }

  /** Cancels the call, unless it has ended. */
  @Override
  public void close() {
    exchange.cancel();
  }
}
