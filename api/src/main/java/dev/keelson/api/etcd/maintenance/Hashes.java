package dev.keelson.api.etcd.maintenance;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.proto.etcd.HashKVRequest;
import dev.keelson.api.proto.etcd.HashKVResponse;
import dev.keelson.api.proto.etcd.HashRequest;
import dev.keelson.api.proto.etcd.HashResponse;
import dev.keelson.store.HashOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import java.util.concurrent.CompletableFuture;

/** {@code Maintenance.HashKV} and the older {@code Hash}. Members with the same data return the same hash. */
final class Hashes {
  private final Store store;
  private final SlowTasks slowTasks;
  private final Headers headers;

  Hashes(Store store, SlowTasks slowTasks, Headers headers) {
    this.store = store;
    this.slowTasks = slowTasks;
    this.headers = headers;
  }

  CompletableFuture<HashKVResponse> hashKv(HashKVRequest request) {
    return slowTasks.run(() -> {
      try (View view = store.view()) {
        HashOutcome.Hash hash = hash(view, request.getRevision());
        return HashKVResponse.newBuilder()
            .setHeader(headers.at(view.revision()))
            .setHash(hash.crc32c())
            .setCompactRevision(hash.compactedTo())
            .setHashRevision(hash.revision())
            .build();
      }
    });
  }

  CompletableFuture<HashResponse> hash(HashRequest request) {
    return slowTasks.run(() -> {
      try (View view = store.view()) {
        return HashResponse.newBuilder()
            .setHeader(headers.at(view.revision()))
            .setHash(hash(view, 0).crc32c())
            .build();
      }
    });
  }

  private static HashOutcome.Hash hash(View view, long revision) {
    return switch (view.hash(revision)) {
      case HashOutcome.Hash hash -> hash;
      case HashOutcome.Refused(var refusal) -> throw Errors.of(refusal).exception();
    };
  }
}
