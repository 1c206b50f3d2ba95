package dev.keelson.api.etcd.kv;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.call.Proposals;
import dev.keelson.api.etcd.call.Unary;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.DeleteRangeResponse;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** {@code KV.DeleteRange}. It is allowed when the quota is used up, because it can free space. */
final class DeleteRange implements UnaryHandler<DeleteRangeRequest, DeleteRangeResponse> {
  private final DeletionCheck check;
  private final Proposals proposals;
  private final Headers headers;

  DeleteRange(DeletionCheck check, Proposals proposals, Headers headers) {
    this.check = check;
    this.proposals = proposals;
    this.headers = headers;
  }

  @Override
  public CompletableFuture<DeleteRangeResponse> handle(DeleteRangeRequest request) {
    Optional<EtcdError> error = RequestValidation.validate(request);
    if (error.isPresent()) {
      return Unary.refused(error.get());
    }
    Command.DeleteRange delete = Commands.delete(request);
    return check.verify(delete).thenCompose(_ -> proposals.submit(delete, request.getSerializedSize()))
        .thenApply(reply -> KvResponses.delete(headers.at(reply.revision()), (Reply.DeleteRange) reply));
  }
}
