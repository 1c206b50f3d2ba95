package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.SlowTasks;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.CompactionResponse;
import dev.keelson.store.Store;
import dev.keelson.store.command.Command;
import java.util.concurrent.CompletableFuture;

/** {@code KV.Compact}. */
final class Compact implements UnaryHandler<CompactionRequest, CompactionResponse> {
  private final Store store;
  private final SlowTasks slowTasks;
  private final Proposals proposals;
  private final Headers headers;

  Compact(Store store, SlowTasks slowTasks, Proposals proposals, Headers headers) {
    this.store = store;
    this.slowTasks = slowTasks;
    this.proposals = proposals;
    this.headers = headers;
  }

  @Override
  public CompletableFuture<CompactionResponse> handle(CompactionRequest request) {
    CompletableFuture<CompactionResponse> compacted = proposals.submit(new Command.Compact(request.getRevision()))
        .thenApply(reply -> CompactionResponse.newBuilder().setHeader(headers.at(reply.revision())).build());
    return request.getPhysical() ? afterPhysicalRemoval(compacted) : compacted;
  }

  /** Waits for physical removal even if the request is refused, since an earlier compaction may still be running. */
  private CompletableFuture<CompactionResponse> afterPhysicalRemoval(CompletableFuture<CompactionResponse> compacted) {
    return compacted.handle((_, failure) -> failure == null)
        .thenCompose(_ -> slowTasks.run(this::awaitRemoval))
        .thenCombine(compacted, (_, answer) -> answer);
  }

  private boolean awaitRemoval() throws InterruptedException {
    store.awaitPhysicalCompaction();
    return true;
  }
}
