package dev.keelson.etcdctl.v3.client;

import com.google.protobuf.MessageLite;
import dev.keelson.etcdctl.grpc.Call;
import dev.keelson.etcdctl.grpc.Rpc;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.http2.Connection;
import dev.keelson.etcdctl.http2.Exchange;
import dev.keelson.etcdctl.terminal.Handover;
import dev.keelson.etcdctl.time.Deadline;
import java.io.FileInputStream;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replays the responses to the calls that {@code etcdctl-quick} made before Java started, so that no write is sent
 * twice. They are the command's first calls, and each response is used once. Thread-safe.
 */
final class RecordedCalls {
  static final RecordedCalls NONE = new RecordedCalls(new Handover(List.of()));

  private final Handover handover;
  private final List<String> methods;
  /** Empty until the first outcome is needed. */
  private List<Exchange> exchanges = List.of();
  private int next;

  RecordedCalls(Handover handover) {
    this.handover = handover;
    methods = handover.calls();
  }

  /** Returns the next recorded response, or null if it belongs to another method or none is left. */
  synchronized <Q extends MessageLite, A extends MessageLite> @Nullable A nextResponse(Rpc<Q, A> rpc, Deadline deadline)
      throws RpcException, InterruptedException {
    if (next == methods.size() || !rpc.path().endsWith("." + methods.get(next))) {
      return null;
    }
    var call = next++;
    if (next == methods.size() && handover.isTimedOut()) {
      throw new RpcException(StatusCode.DEADLINE_EXCEEDED, "context deadline exceeded");
    }
    if (exchanges.isEmpty()) {
      try (var received = new FileInputStream(handover.recordFile())) {
        exchanges = Connection.replay(received, methods.size());
      } catch (IOException unreadable) {
        throw new RpcException(StatusCode.UNAVAILABLE, "transport is closing");
      }
    }
    return Call.awaitResponse(rpc, exchanges.get(call), deadline);
  }
}
