package dev.keelson.api.etcd.grpcproxy;

import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import dev.keelson.api.proto.mvcc.Event;
import io.grpc.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A client's watcher and its position, which it keeps when it moves between watches. Only the watch loop uses it. */
final class ClientWatcher {
  /** Below the 2 MiB at which members fragment. */
  private static final int FRAGMENT_BYTES = 3 << 19;

  private final WatchSession session;
  private final WatchCreateRequest request;
  private @Nullable MemberWatch source;
  private boolean created;
  private long id;
  /** The client has all its events up to this revision. */
  private long position;

  ClientWatcher(WatchSession session, WatchCreateRequest request) {
    this.session = session;
    this.request = request;
  }

  WatchSession session() {
    return session;
  }

  WatchCreateRequest request() {
    return request;
  }

  long position() {
    return position;
  }

  long startRevision() {
    return created ? position + 1 : request.getStartRevision();
  }

  Optional<MemberWatch> source() {
    return Optional.ofNullable(source);
  }

  void attach(MemberWatch watch) {
    source = watch;
  }

  void detach() {
    source().ifPresent(watch -> watch.remove(this));
    source = null;
  }

  /** A member has accepted this watcher's own watch. Returns the revision after which that watch begins. */
  long onCreated(WatchResponse response) {
    if (!created) {
      created = true;
      position = request.getStartRevision() == 0 ? response.getHeader().getRevision() : request.getStartRevision() - 1;
      id = session.register(this);
      session.send(response.toBuilder().setWatchId(id).build());
    }
    session.onOpened();
    return position;
  }

  void onCancelled(WatchResponse response) {
    detach();
    if (!created) {
      session.refuse(this, response);
    } else if (response.getCreated()) { // typically, the token has expired; clients resume with a new one
      session.end(Status.UNAVAILABLE.withDescription(
          "grpc-proxy: failed to resume the watch: " + response.getCancelReason()));
    } else if (response.getCompactRevision() > 0 && position >= response.getCompactRevision()) {
      session.suspend(this); // the shared watch was behind this watcher
    } else {
      session.remove(id, response.toBuilder().setWatchId(id).build());
    }
  }

  void deliver(WatchResponse response) {
    var events = response.getEventsList().stream().filter(event -> revision(event) > position).toList();
    if (events.isEmpty()) {
      return;
    }
    if (!session.isReady()) {
      position = revision(events.getFirst()) - 1;
      detach();
      session.suspend(this);
      return;
    }
    position = revision(events.getLast());
    var part = WatchResponse.newBuilder().setHeader(response.getHeader()).setWatchId(id);
    long bytes = 0;
    for (Event event : events) {
      bytes += event.getSerializedSize();
      if (request.getFragment() && bytes > FRAGMENT_BYTES && part.getEventsCount() > 0) {
        session.send(part.setFragment(true).build());
        part.clearFragment().clearEvents();
        bytes = event.getSerializedSize();
      }
      part.addEvents(event);
    }
    session.send(part.build());
  }

  /** {@code requested} is true for the response to any client's progress request, and false for periodic ones. */
  void onProgress(WatchResponse response, boolean requested) {
    long revision = response.getHeader().getRevision();
    if (requested) {
      session.onProgress(this, response);
    } else if (revision >= position && session.isReady()) {
      position = revision;
      session.send(response.toBuilder().setWatchId(id).build());
    }
  }

  private static long revision(Event event) {
    return event.getKv().getModRevision();
  }
}
