package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.proto.etcd.WatchProgressRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.store.loop.Loop;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One watch on a member, on a stream of its own, and the watchers that it serves. It never waits for a client: a
 * watcher whose client is not ready leaves, and later resumes on a new watch. Only the watch loop uses it.
 */
final class MemberWatch {
  private static final long ALL_WATCHERS = -1;

  private final SharedWatches watches;
  private final SharedWatches.Selection selection;
  private final ClientCall<WatchRequest, WatchResponse> call;
  private final Set<ClientWatcher> watchers = new LinkedHashSet<>();
  /** All events after this revision are still to come. */
  private long position;

  MemberWatch(SharedWatches watches, SharedWatches.Selection selection, ClientCall<WatchRequest, WatchResponse> call) {
    this.watches = watches;
    this.selection = selection;
    this.call = call;
  }

  void start(ClientWatcher first, Metadata headers, Loop loop) {
    add(first);
    call.start(new ClientCall.Listener<>() {
      @Override
      public void onMessage(WatchResponse response) {
        loop.post(() -> receive(response));
      }

      @Override
      public void onClose(Status status, Metadata trailers) {
        var reason = status.isOk() ? Status.UNAVAILABLE.withDescription("the member has ended the watch") : status;
        loop.post(() -> List.copyOf(watchers).forEach(watcher -> watcher.session().end(Upstream.forClient(reason))));
      }
    }, headers);
    call.request(1);
    call.sendMessage(WatchRequest.newBuilder()
        .setCreateRequest(selection.request().toBuilder().setStartRevision(first.startRevision())).build());
  }

  void requestProgress() {
    if (call.isReady()) {
      call.sendMessage(WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance()).build());
    }
  }

  private void add(ClientWatcher watcher) {
    watches.countWatchers(watchers.isEmpty() ? 0 : 1);
    watchers.add(watcher);
    watcher.attach(this);
  }

  /** The watch ends with its last watcher. */
  void remove(ClientWatcher watcher) {
    watchers.remove(watcher);
    if (watchers.isEmpty()) {
      watches.onClosed(selection, this);
      call.cancel("no watcher is left", null);
    } else {
      watches.countWatchers(-1);
    }
  }

  private void receive(WatchResponse response) {
    var receivers = List.copyOf(watchers);
    if (receivers.isEmpty()) {
      return;
    }
    long revision = response.getHeader().getRevision();
    if (response.getCanceled()) {
      watches.onClosed(selection, this);
      receivers.forEach(watcher -> watcher.onCancelled(response));
    } else if (response.getCreated()) {
      position = receivers.getFirst().onCreated(response);
    } else if (response.getEventsCount() > 0) {
      position = response.getEventsList().getLast().getKv().getModRevision();
      receivers.forEach(watcher -> watcher.deliver(response));
      watches.countEvents((long) response.getEventsCount() * Math.max(0, watchers.size() - 1));
    } else {
      position = Math.max(position, revision);
      receivers.forEach(watcher -> watcher.onProgress(response, response.getWatchId() == ALL_WATCHERS));
    }
    call.request(1);
    if (position == revision && !watchers.isEmpty() && !response.getCanceled()) {
      coalesce();
    }
  }

  /**
   * Moves the watchers of this caught-up watch to the shared watch. If the shared watch is ahead, they would miss
   * events, so the move waits for the next event.
   */
  private void coalesce() {
    MemberWatch shared = watches.share(selection, this);
    if (!shared.equals(this) && shared.position <= position) {
      for (var watcher : List.copyOf(watchers)) {
        watcher.detach();
        shared.add(watcher);
      }
    }
  }
}
