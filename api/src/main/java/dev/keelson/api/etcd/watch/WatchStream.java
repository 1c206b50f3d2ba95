package dev.keelson.api.etcd.watch;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.metrics.WatchMetrics;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.WatchSink;
import dev.keelson.store.watch.event.EventBatch;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One client's stream. Owned by the hub's loop, the only thread that sends, except for {@link #clearWaiting}.
 *
 * <p>The next request is read when the previous one has been answered and the client reads its responses, so responses
 * cannot pile up for a client that only sends requests.
 */
final class WatchStream implements WatchSink {
  private final ServerCall<WatchRequest, WireMessage> call;
  private final WatchHub hub;
  private final ResponseWriter responses;
  private final Function<KeyRange, Optional<String>> authorization;
  private final WatchMetrics metrics;
  private final WatchIds ids = new WatchIds();

  /** Set when a response had to wait. The thread that can continue clears it and notifies the hub. */
  private final AtomicBoolean waitsUntilReady = new AtomicBoolean();

  private boolean mayRequestNext;

  WatchStream(
      ServerCall<WatchRequest, WireMessage> call, WatchHub hub, ResponseWriter responses,
      Function<KeyRange, Optional<String>> authorization, WatchMetrics metrics) {
    this.call = call;
    this.hub = hub;
    this.responses = responses;
    this.authorization = authorization;
    this.metrics = metrics;
  }

  void handle(WatchRequest request, long revision) {
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest(), revision);
      case CANCEL_REQUEST -> hub.cancel(this, request.getCancelRequest().getWatchId());
      case PROGRESS_REQUEST -> hub.requestProgress(this);
      case REQUESTUNION_NOT_SET -> {} // ignored, as in etcd
    }
    hub.runInOrder(_ -> {
      mayRequestNext = true;
      requestNext();
    });
  }

  /** Reads the next request if the previous one is answered and the client is ready. */
  void requestNext() {
    if (mayRequestNext && isReady()) {
      mayRequestNext = false;
      call.request(1);
    }
  }

  /** Clears the waiting flag and returns whether it was set. Any thread may call this. */
  boolean clearWaiting() {
    return waitsUntilReady.getAndSet(false);
  }

  void leaderLost() {
    call.close(EtcdError.NO_LEADER.status(), new Metadata());
  }

  @Override
  public String client() {
    var connection = call.getAttributes();
    return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address
        ? address.getHostString() + ":" + address.getPort()
        : Objects.requireNonNullElse(connection.get(WatchService.CLIENT), "");
  }

  @Override
  public void created(long watchId, long revision) {
    sendControl(responses.created(watchId, revision));
  }

  @Override
  public boolean events(long watchId, long revision, EventBatch batch) {
    if (!isReady()) {
      return false;
    }
    long start = metrics.now();
    if (ids.acceptsFragments(watchId)) {
      responses.fragments(watchId, revision, batch).forEach(call::sendMessage);
    } else {
      call.sendMessage(responses.events(watchId, revision, batch));
    }
    metrics.sentEvents(start, batch.events().size());
    return true;
  }

  /** Skipped if the client is too slow, because progress notifications are optional. */
  @Override
  public void progress(long watchId, long revision) {
    if (call.isReady()) {
      long start = metrics.now();
      call.sendMessage(responses.progress(watchId, revision));
      metrics.sentProgress(start);
    }
  }

  @Override
  public void compacted(long watchId, long compactedTo) {
    ids.release(watchId);
    sendControl(responses.compacted(watchId, compactedTo));
  }

  @Override
  public void cancelled(long watchId, long revision) {
    ids.release(watchId);
    sendControl(responses.cancelled(watchId, revision));
  }

  private void sendControl(WireMessage response) {
    long start = metrics.now();
    call.sendMessage(response);
    metrics.sentControl(start);
  }

  private void create(WatchCreateRequest request, long revision) {
    Optional<String> refusal =
        authorization.apply(CreateCheck.range(request)).or(() -> CreateCheck.refusal(request, ids));
    if (refusal.isPresent()) {
      sendControl(responses.refused(refusal.get(), revision));
      return;
    }
    long id = request.getWatchId() == 0 ? ids.nextFree() : request.getWatchId();
    ids.add(id, request.getFragment());
    hub.watch(this, id, CreateCheck.toWatchRequest(request));
  }

  /** Whether the client can receive; if not, sets the waiting flag. Checks again to avoid a lost wake-up. */
  private boolean isReady() {
    if (call.isReady()) {
      return true;
    }
    waitsUntilReady.set(true);
    return call.isReady();
  }
}
