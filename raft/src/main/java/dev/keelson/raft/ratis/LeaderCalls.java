package dev.keelson.raft.ratis;

import dev.keelson.raft.membership.EmptyMemberCheck;
import dev.keelson.raft.proposal.Chunk;
import dev.keelson.raft.proposal.LogWriter;
import dev.keelson.raft.ratis.rpc.Appenders;
import dev.keelson.raft.read.ConfirmationRounds;
import dev.keelson.raft.read.LeaderQuerySender;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.Payload;
import dev.keelson.raft.wire.PeerListener;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The client and server side of the calls to the leader that are not part of Raft. They run on the replica's loop. */
record LeaderCalls(Links links, EmptyMemberCheck blankMember) {
  /** Registers the handlers on the peer port. */
  static void serve(PeerListener peerListener, Appenders appenders, LogWriter writer, ConfirmationRounds rounds,
      LeaderQuerySender queries) {
    peerListener.on(Method.FORWARD, request -> {
      Chunk chunk = Chunk.of(request);
      appenders.forwardedBy(chunk.origin());
      return encoded(writer.offer(chunk), Chunk.Result::toBytes);
    });
    peerListener.on(Method.READ_INDEX,
        _ -> encoded(rounds.confirm(), index -> ByteBuffer.allocate(Long.BYTES).putLong(index).array()));
    peerListener.on(Method.ASK, query -> encoded(queries.respond(query), Function.identity()));
  }

  CompletableFuture<Chunk.Result> forward(long leader, Chunk chunk) {
    return blankMember.isEmpty() // other members assume that a member with proposals in the log had a log itself
        ? CompletableFuture.completedFuture(Chunk.Result.REFUSED)
        : links.call(leader, Method.FORWARD, chunk.toBytes()).thenApply(Chunk.Result::of);
  }

  CompletableFuture<Long> readIndex(long leader) {
    return links.call(leader, Method.READ_INDEX, new byte[0]).thenApply(bytes -> ByteBuffer.wrap(bytes).getLong());
  }

  CompletableFuture<byte[]> queryLeader(long leader, byte[] query) {
    return links.call(leader, Method.ASK, query);
  }

  private static <T> CompletableFuture<Payload> encoded(CompletableFuture<T> result, Function<T, byte[]> encoding) {
    return result.thenApply(value -> Payload.of(encoding.apply(value)));
  }
}
