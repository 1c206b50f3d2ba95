package dev.keelson.etcdctl.v3.watch;

import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchProgressRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Wait;
import dev.keelson.etcdctl.grpc.Call;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A watch that survives lost connections: a new stream continues after the last revision received, so no event is lost
 * or repeated. One thread calls {@link #follow}, and any thread may call {@link #requestProgress}.
 */
public final class ResumingWatch {
  private static final Duration REOPEN_PAUSE = Duration.ofMillis(100);

  private final Client client;
  private final Time time;
  private final Deadline noDeadline;
  private final WatchCreateRequest createRequest;
  private final boolean endsWithoutLeader;
  /** The current stream: set by the thread that watches, used by any thread that requests progress. */
  private final AtomicReference<@Nullable Call<WatchRequest, WatchResponse>> current = new AtomicReference<>();
  /** Progress was requested, but the request has not been sent yet. */
  private final AtomicBoolean progressWanted = new AtomicBoolean();
  /** Where the next stream has to begin; 0 means now. Owned by the thread that follows. */
  private long nextRevision;

  /** Creates a watch that also survives the loss of the leader. */
  public ResumingWatch(Client client, WatchCreateRequest createRequest, Time time) {
    this(client, createRequest, false, time);
  }

  /** @param endsWithoutLeader whether to fail, instead of trying again, when the member loses its leader */
  ResumingWatch(Client client, WatchCreateRequest createRequest, boolean endsWithoutLeader, Time time) {
    this.client = client;
    this.createRequest = createRequest;
    this.endsWithoutLeader = endsWithoutLeader;
    this.time = time;
    noDeadline = Deadline.never(time);
    nextRevision = createRequest.getStartRevision();
  }

  /** Gets every response with content, and decides whether to continue. */
  public interface Listener {
    boolean received(WatchResponse response) throws InterruptedException;
  }

  /** Returns when the listener returns false, or the server has cancelled the watch. */
  public void follow(Listener listener) throws RpcException, InterruptedException {
    var _ = Wait.forever().every(REOPEN_PAUSE).on(time).until(() -> {
      try {
        return !followOneStream(listener);
      } catch (RpcException broken) {
        if (!isTransient(broken)) {
          throw broken;
        }
        return false;
      }
    });
  }

  private boolean isTransient(RpcException broken) {
    return switch (broken.code()) {
      case UNAVAILABLE, INTERNAL -> !endsWithoutLeader || !broken.status().text().equals("etcdserver: no leader");
      default -> false;
    };
  }

  /** Reads one stream to its end, and returns whether to open another. */
  private boolean followOneStream(Listener listener) throws RpcException, InterruptedException {
    try (var call = client.open(Rpcs.watch(), true, noDeadline)) {
      var request = createRequest.toBuilder().setStartRevision(nextRevision);
      call.send(WatchRequest.newBuilder().setCreateRequest(request).build(), false, noDeadline);
      current.set(call);
      sendProgressRequest(call);
      for (var response = call.receive(noDeadline); response != null; response = call.receive(noDeadline)) {
        if (!accept(response, listener)) {
          return false;
        }
      }
      return true;
    } finally {
      current.set(null);
    }
  }

  private boolean accept(WatchResponse response, Listener listener) throws InterruptedException {
    if (response.getCreated() && !response.getCanceled()) {
      if (nextRevision == 0) {
        nextRevision = response.getHeader().getRevision() + 1;
      }
      return true;
    }
    if (response.getEventsCount() > 0) {
      nextRevision = response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() + 1;
    } else if (!response.getCanceled()) { // progress: everything up to there has been received
      nextRevision = Math.max(nextRevision, response.getHeader().getRevision() + 1);
    }
    return listener.received(response) && !response.getCanceled();
  }

  /** Requests a progress notification; on the next stream if there is none at the moment. */
  public void requestProgress() throws InterruptedException {
    progressWanted.set(true);
    var call = current.get();
    if (call != null) {
      sendProgressRequest(call);
    }
  }

  private void sendProgressRequest(Call<WatchRequest, WatchResponse> call) throws InterruptedException {
    if (progressWanted.getAndSet(false)) {
      var request = WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()).build();
      call.send(request, false, noDeadline);
    }
  }
}
