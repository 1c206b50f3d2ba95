package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.store.loop.Loop;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One client's watch stream. The watch loop owns the state, and gRPC's callbacks only post to it.
 *
 * <p>The next request is read when the previous one is answered and the client is ready, which keeps the responses in
 * order and bounds them. Likewise, one watcher at a time opens a watch.
 */
final class WatchSession extends ServerCall.Listener<WatchRequest> {
  private static final long INVALID_ID = -1;

  private final ServerCall<WatchRequest, WatchResponse> call;
  private final Metadata headers;
  private final SharedWatches watches;
  private final Loop loop;
  private final WatcherBudget.Share budget;
  private final Map<Long, ClientWatcher> watchers = new HashMap<>();
  /** New watchers, and those that left their watch because the client was not ready. */
  private final SequencedSet<ClientWatcher> waiting = new LinkedHashSet<>();
  /** The watchers whose watch has not answered the last progress request, and the oldest answer so far. */
  private final Set<ClientWatcher> awaitingProgress = new HashSet<>();
  private @Nullable WatchResponse oldestProgress;
  private @Nullable ClientWatcher opening;
  private ResponseHeader lastHeader = ResponseHeader.getDefaultInstance();
  private long nextId;
  private boolean requestDone;
  private boolean ended;

  WatchSession(ServerCall<WatchRequest, WatchResponse> call, Metadata headers, SharedWatches watches, Loop loop,
      WatcherBudget.Share budget) {
    this.call = call;
    this.headers = headers;
    this.watches = watches;
    this.loop = loop;
    this.budget = budget;
  }

  @Override
  public void onMessage(WatchRequest request) {
    loop.post(() -> handle(request));
  }

  @Override
  public void onReady() {
    loop.post(this::advance);
  }

  @Override
  public void onCancel() {
    loop.post(() -> end(Status.CANCELLED));
  }

  private void handle(WatchRequest request) {
    if (ended) {
      return;
    }
    requestDone = !request.hasCreateRequest();
    switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST -> create(request.getCreateRequest());
      case CANCEL_REQUEST -> {
        long id = request.getCancelRequest().getWatchId();
        remove(id, WatchResponse.newBuilder().setHeader(lastHeader).setWatchId(id).setCanceled(true).build());
      }
      case PROGRESS_REQUEST -> requestProgress();
      case REQUESTUNION_NOT_SET -> {}
    }
    advance();
  }

  private void create(WatchCreateRequest request) {
    var refusal = request.getWatchId() != 0 && watchers.containsKey(request.getWatchId())
        ? Optional.of("mvcc: duplicate watch ID provided on the WatchStream") : budget.reserve(request);
    if (refusal.isPresent()) {
      send(WatchResponse.newBuilder().setHeader(lastHeader).setWatchId(INVALID_ID).setCreated(true).setCanceled(true)
          .setCancelReason(refusal.get()).build());
      requestDone = true;
    } else {
      waiting.add(new ClientWatcher(this, request));
    }
  }

  private void advance() {
    if (ended || !call.isReady()) {
      return;
    }
    if (requestDone) {
      requestDone = false;
      call.request(1);
    }
    if (opening == null && !waiting.isEmpty()) {
      opening = waiting.removeFirst();
      watches.open(opening, headers);
    }
  }

  /** Assigns the id of a new watcher. */
  long register(ClientWatcher watcher) {
    long id = watcher.request().getWatchId();
    if (id == 0) {
      do {
        id = nextId++;
      } while (watchers.containsKey(id));
    }
    watchers.put(id, watcher);
    awaitingProgress.clear(); // the answer would not cover this watcher
    requestDone = true;
    return id;
  }

  /** The member has answered the watcher that was opening a watch. */
  void onOpened() {
    opening = null;
    advance();
  }

  /** The member has refused a new watcher. */
  void refuse(ClientWatcher watcher, WatchResponse response) {
    budget.release(watcher.request());
    send(response);
    requestDone = true;
    onOpened();
  }

  /** The watcher has left its watch, and opens a new one when the client is ready. */
  void suspend(ClientWatcher watcher) {
    awaitingProgress.clear();
    waiting.add(watcher);
    advance();
  }

  /** Ends a watcher with a last response. An unknown id gets none, as in etcd. */
  void remove(long id, WatchResponse last) {
    ClientWatcher watcher = watchers.remove(id);
    if (watcher != null) {
      budget.release(watcher.request());
      watcher.detach();
      waiting.remove(watcher);
      awaitingProgress.clear();
      send(last);
      if (watcher.equals(opening)) {
        onOpened();
      }
    }
  }

  private void requestProgress() {
    awaitingProgress.clear();
    oldestProgress = null;
    if (waiting.isEmpty() && opening == null) {
      awaitingProgress.addAll(watchers.values());
      watchers.values().stream().flatMap(watcher -> watcher.source().stream()).distinct()
          .forEach(MemberWatch::requestProgress);
    }
  }

  /** As in etcd, a progress request stays unanswered unless one revision is valid for all watchers of the stream. */
  void onProgress(ClientWatcher watcher, WatchResponse response) {
    if (!awaitingProgress.remove(watcher)) {
      return;
    }
    var oldest = oldestProgress != null && revision(oldestProgress) < revision(response) ? oldestProgress : response;
    oldestProgress = oldest;
    if (awaitingProgress.isEmpty() && watchers.values().stream()
        .allMatch(each -> each.position() <= revision(oldest))) {
      send(oldest);
    }
  }

  private static long revision(WatchResponse response) {
    return response.getHeader().getRevision();
  }

  boolean isReady() {
    return call.isReady();
  }

  void send(WatchResponse response) {
    if (revision(response) >= lastHeader.getRevision()) {
      lastHeader = response.getHeader();
    }
    call.sendMessage(response);
  }

  void end(Status status) {
    if (!ended) {
      ended = true;
      budget.releaseAll();
      watchers.values().forEach(ClientWatcher::detach);
      Optional.ofNullable(opening).ifPresent(ClientWatcher::detach);
      call.close(status, new Metadata());
    }
  }
}
