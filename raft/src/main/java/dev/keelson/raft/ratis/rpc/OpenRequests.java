package dev.keelson.raft.ratis.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The requests to one follower that have no response yet, and their limit. Guarded by the lock of its appender. */
final class OpenRequests {
  private static final int APPENDS_MAX = 8;

  /** The most unanswered heartbeats. */
  private static final int HEARTBEATS_MAX = 64;

  private final Map<Long, OpenRequest> open = new HashMap<>();
  private int appends;
  private boolean responded;

  /** Returns the number of open requests with entries. */
  int appends() {
    return appends;
  }

  /** Until the follower has answered once, one request at a time finds out where its log ends. */
  boolean canSendEntries() {
    return appends < (responded ? APPENDS_MAX : 1);
  }

  /** Whether the follower has answered since the connection last broke. */
  boolean isResponding() {
    return responded;
  }

  boolean canSendHeartbeat() {
    return open.size() - appends < HEARTBEATS_MAX;
  }

  boolean has(OpenRequest request) {
    return open.containsKey(request.call());
  }

  void add(OpenRequest request) {
    open.put(request.call(), request);
    if (request.hasEntries()) {
      appends++;
    }
  }

  void complete(OpenRequest request) {
    responded = true;
    if (open.remove(request.call()) != null && request.hasEntries()) {
      appends--;
    }
  }

  /** Forgets all open requests, so that their responses are ignored. */
  void forget() {
    open.clear();
    appends = 0;
  }

  /** Forgets all open requests, and returns the first entry that may not have arrived, if there is any. */
  OptionalLong clearAfterDisconnect() {
    OptionalLong first = open.values().stream().flatMapToLong(request -> request.firstIndex().stream()).min();
    forget();
    responded = false;
    return first;
  }
}
