package dev.keelson.raft.ratis;

import dev.keelson.raft.membership.BlankMemberCheck;
import dev.keelson.raft.proposal.Chunk;
import dev.keelson.raft.proposal.LogWriter;
import dev.keelson.raft.ratis.rpc.Appenders;
import dev.keelson.raft.read.ConfirmationRounds;
import dev.keelson.raft.read.LeaderQuestions;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.Payload;
import dev.keelson.raft.wire.PeerListener;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The client and server side of the calls to the leader that are not part of Raft. They run on the replica's loop. */
record LeaderCalls(Links links, BlankMemberCheck blankMember) {
  /** Registers the handlers on the peer port. */
  static void serve(PeerListener peerListener, Appenders appenders, LogWriter writer, ConfirmationRounds rounds,
      LeaderQuestions questions) {
    peerListener.on(Method.FORWARD, request -> {
      Chunk chunk = Chunk.of(request);
      appenders.forwardedBy(chunk.origin());
      return encoded(writer.offer(chunk), Chunk.Answer::toBytes);
    });
    peerListener.on(Method.READ_INDEX,
        _ -> encoded(rounds.confirm(), index -> ByteBuffer.allocate(Long.BYTES).putLong(index).array()));
    peerListener.on(Method.ASK, question -> encoded(questions.answer(question), Function.identity()));
  }

  CompletableFuture<Chunk.Answer> forward(long leader, Chunk chunk) {
    return blankMember.isBlank() // other members assume that a member with proposals in the log had a log itself
        ? CompletableFuture.completedFuture(Chunk.Answer.REFUSED)
        : links.call(leader, Method.FORWARD, chunk.toBytes()).thenApply(Chunk.Answer::of);
  }

  CompletableFuture<Long> readIndex(long leader) {
    return links.call(leader, Method.READ_INDEX, new byte[0]).thenApply(bytes -> ByteBuffer.wrap(bytes).getLong());
  }

  CompletableFuture<byte[]> ask(long leader, byte[] question) {
    return links.call(leader, Method.ASK, question);
  }

  private static <T> CompletableFuture<Payload> encoded(CompletableFuture<T> answer, Function<T, byte[]> encoding) {
    return answer.thenApply(value -> Payload.of(encoding.apply(value)));
  }
}
