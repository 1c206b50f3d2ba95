package dev.keelson.api.etcd.watch;

import dev.keelson.api.etcd.call.LeaderLoss;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.store.watch.WatchHub;
import io.grpc.ServerCall;

/**
 * Receives the client's messages on the connection's event loop and passes them to the hub's loop.
 *
 * <p>A half-close has no effect: events continue until the call is cancelled, which HTTP gateways rely on.
 */
final class WatchRequestListener extends ServerCall.Listener<WatchRequest> {
  private final WatchStream stream;
  private final WatchHub hub;
  private final LeaderLoss leaderLoss;
  private final Runnable leaderLost;

  WatchRequestListener(WatchStream stream, WatchHub hub, LeaderLoss leaderLoss) {
    this.stream = stream;
    this.hub = hub;
    this.leaderLoss = leaderLoss;
    this.leaderLost = () -> hub.runInOrder(_ -> stream.leaderLost());
  }

  Runnable leaderLost() {
    return leaderLost;
  }

  @Override
  public void onMessage(WatchRequest request) {
    hub.runInOrder(revision -> stream.handle(request, revision));
  }

  @Override
  public void onReady() {
    if (stream.clearWaiting()) {
      hub.drained(stream);
      hub.runInOrder(_ -> stream.requestNext());
    }
  }

  @Override
  public void onCancel() {
    closeStream();
  }

  @Override
  public void onComplete() {
    closeStream();
  }

  /** Posted to the hub's loop, so that it comes after watchers that earlier requests add. */
  private void closeStream() {
    hub.runInOrder(_ -> hub.closed(stream));
    leaderLoss.remove(leaderLost);
  }
}
