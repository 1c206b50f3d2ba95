package dev.keelson.api.etcd.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.election.LeaderRequest;
import dev.keelson.api.proto.election.LeaderResponse;
import dev.keelson.api.proto.etcd.ResponseHeader;
import dev.keelson.api.proto.mvcc.Event;
import dev.keelson.api.proto.mvcc.KeyValue;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the current leader's proclamations, and then those of its successors. */
record Observation(Client client, WaitQueue line, Consumer<LeaderResponse> answers) {
  /** Runs until the client disconnects. */
  static void observe(Client client, LeaderRequest request, Consumer<LeaderResponse> answers)
      throws InterruptedException {
    var observation = new Observation(client, WaitQueue.of(request.getName()), answers);
    while (!Thread.interrupted()) {
      observation.observeOne();
    }
    throw new InterruptedException("the client disconnected");
  }

  private void observeOne() throws InterruptedException {
    var found = client.range(line.first());
    LeaderResponse leader = found.getKvsCount() > 0
        ? response(found.getHeader(), found.getKvs(0))
        : next(found.getHeader().getRevision() + 1);
    answers.accept(leader);
    follow(leader);
  }

  /** Waits for the first candidate at or after the revision. */
  private LeaderResponse next(long revision) throws InterruptedException {
    try (var events = client.watch(line.prefix(), line.end(), revision)) {
      while (true) {
        var batch = events.next();
        Optional<Event> put = batch.getEventsList().stream()
            .filter(event -> event.getType() == Event.EventType.PUT).findFirst();
        if (put.isPresent()) {
          KeyValue kv = put.get().getKv();
          return response(batch.getHeader().toBuilder().setRevision(kv.getModRevision()).build(), kv);
        }
      }
    }
  }

  /** Reports the leader's proclamations until its key is deleted. */
  private void follow(LeaderResponse leader) throws InterruptedException {
    long after = leader.getHeader().getRevision() + 1;
    try (var events = client.watch(leader.getKv().getKey(), ByteString.EMPTY, after)) {
      while (true) {
        var batch = events.next();
        for (Event event : batch.getEventsList()) {
          if (event.getType() == Event.EventType.DELETE) {
            return;
          }
          answers.accept(response(batch.getHeader(), event.getKv()));
        }
      }
    }
  }

  private static LeaderResponse response(ResponseHeader header, KeyValue kv) {
    return LeaderResponse.newBuilder().setHeader(header).setKv(kv).build();
  }
}
