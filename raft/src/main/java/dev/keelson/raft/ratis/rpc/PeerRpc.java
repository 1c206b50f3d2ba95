package dev.keelson.raft.ratis.rpc;

import dev.keelson.base.worker.Threads;
import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.disk.LogFiles;
import dev.keelson.raft.membership.EmptyMemberCheck;
import dev.keelson.raft.wire.Link;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.Payload;
import dev.keelson.raft.wire.PeerListener;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;

/**
 * Carries Ratis' messages on our links. Ratis creates {@link Type} by its class name. Ratis' threads send requests. The
 * replica's loop receives them, and starts a thread for each one that may block.
 */
public final class PeerRpc implements RaftServerRpc {
  /** The request timeout, which is that of Ratis' own transports. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private final Parts parts;
  private final DurableVotes votes;
  private final ReceivedOffers offers;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AppendConfirmations confirmations = new AppendConfirmations();

  public record Parts(
      Links links, PeerListener peerListener, List<SocketAddress> listen, Appenders appenders, FollowerExecutor steps,
      WatcherReport watchers, ApplyBacklog backlog, EmptyMemberCheck blankMember, OldCopyCheck oldCopy,
      LogFiles files, AsideGate aside, EarlyPreVotes earlyPreVotes, FaultHandler faults) {
    public static final String KEY = "keelson.parts";
  }

  /** The transport's name for Ratis. */
  public static final class Type implements RpcType {
    @Override
    public String name() {
      return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return new Factory(this, parameters.getNonNull(Parts.KEY, Parts.class));
    }
  }

  private record Factory(Type type, Parts parts) implements ServerFactory {
    @Override
    public RpcType getRpcType() {
      return type;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
      return new PeerRpc(parts, server);
    }

    @Override
    public LogAppender newLogAppender(RaftServer.Division division, LeaderState state, FollowerInfo follower) {
      // It must not throw: Ratis would be left with a leader that has no appender.
      return parts.appenders.add(division, state, follower, parts.links.toOrCreate(MemberIds.of(follower.getId())));
    }
  }

  private PeerRpc(Parts parts, RaftServer server) {
    this.parts = parts;
    this.votes = new DurableVotes(parts.files::forceDirectories);
    this.offers = new ReceivedOffers(() -> ReceivedOffers.Member.of(parts.appenders.division()));
    parts.peerListener.on(Method.APPEND, bytes -> handle(
        AppendEntriesRequestProto.parser(), bytes, AppendEntriesRequestProto::getServerRequest,
        request -> append(server, request, bytes.length)));
    parts.peerListener.on(Method.VOTE, bytes -> handle(
        RequestVoteRequestProto.parser(), bytes, RequestVoteRequestProto::getServerRequest,
        request -> runBlocking(() -> votes.respond(request, vote -> vote(server, vote)))));
    parts.peerListener.on(Method.ANNOUNCE_CHECKPOINT, bytes -> handle(
        InstallSnapshotRequestProto.parser(), bytes, InstallSnapshotRequestProto::getServerRequest,
        request -> runBlocking(() -> offers.forward(
            request, offer -> ReceivedOffers.install(parts.appenders.division(), offer, parts.faults)))));
    parts.peerListener.on(Method.STAND, bytes -> handle(
        StartLeaderElectionRequestProto.parser(), bytes, StartLeaderElectionRequestProto::getServerRequest,
        request -> runBlocking(() -> server.startLeaderElection(request))));
  }

  @Override
  public RpcType getRpcType() {
    return new Type();
  }

  /** The port is already open: if it is in use, the start fails before Ratis has touched the log. */
  @Override
  public void start() {
    started.set(true);
  }

  @Override
  public void close() {
    parts.peerListener.close();
  }

  @Override
  public InetSocketAddress getInetSocketAddress() {
    return parts.listen.getFirst() instanceof InetSocketAddress tcp
        ? tcp : new InetSocketAddress(InetAddress.getLoopbackAddress(), 0); // Ratis has no unix sockets
  }

  /** The connections to members are set up from the member list. */
  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {}

  /** A link reconnects by itself. */
  @Override
  public void handleException(RaftPeerId member, Exception failure, boolean reconnect) {}

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    parts.aside.requireOpen();
    return votes.request(request,
        sent -> callPeer(sent.getServerRequest(), Method.VOTE, sent, RequestVoteReplyProto.parser()));
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
    return callPeer(request.getServerRequest(), Method.APPEND, request, AppendEntriesReplyProto.parser());
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
    return callPeer(request.getServerRequest(), Method.ANNOUNCE_CHECKPOINT, request,
        InstallSnapshotReplyProto.parser());
  }

  @Override
  public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
      throws IOException {
    return callPeer(request.getServerRequest(), Method.STAND, request, StartLeaderElectionReplyProto.parser());
  }

  private <T> T callPeer(RaftRpcRequestProto head, Method method, MessageLite request, Parser<T> parser)
      throws IOException {
    Link link = parts.links.to(MemberIds.of(RaftPeerId.valueOf(head.getReplyId())));
    CompletableFuture<byte[]> result = link.call(method, RaftMessages.payload(request), REQUEST_TIMEOUT);
    try {
      return RaftMessages.parse(parser, result.get(2 * REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the response to " + method);
    } catch (ExecutionException | TimeoutException refused) {
      throw new IOException(method + ": " + refused.getMessage(), refused);
    }
  }

  /**
   * Requests are rejected until the member knows that it has not lost acknowledged entries, and until Ratis runs,
   * because a request during its start would make the start fail.
   */
  private <Q> CompletableFuture<Payload> handle(Parser<Q> parser, byte[] bytes, Function<Q, RaftRpcRequestProto> head,
      Function<Q, CompletableFuture<Payload>> handler) {
    if (!started.get()) {
      return CompletableFuture.failedFuture(new IOException("this member is starting"));
    }
    try {
      parts.aside.requireOpen();
      Q request = RaftMessages.parse(parser, bytes);
      return parts.blankMember.isEmpty()
          ? parts.blankMember.query(MemberIds.of(RaftPeerId.valueOf(head.apply(request).getRequestorId())))
              .thenCompose(_ -> handler.apply(request))
          : handler.apply(request);
    } catch (IOException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private RequestVoteReplyProto vote(RaftServer server, RequestVoteRequestProto request) throws IOException {
    var early = parts.earlyPreVotes.grant(parts.appenders.division(), request);
    return early.isPresent() ? early.get() : MembershipVotes.respond(server, request);
  }

  /** Queues the entries for the log, on the loop. The response follows once they are on disk. */
  private CompletableFuture<Payload> append(RaftServer server, AppendEntriesRequestProto request, int bytes) {
    try {
      RaftServer.Division self = parts.appenders.division();
      boolean isHeartbeat = request.getEntriesCount() == 0;
      if (!isHeartbeat && offers.isSaving()) {
        throw new IOException("this member is saving the configuration of a checkpoint");
      }
      if (isHeartbeat && !parts.oldCopy.hasAllCommitted(request, last(self))) {
        throw new IOException("this member has lost some of its data");
      }
      AppendEntriesRequestProto adjusted = ElectionGate.adjust(server, request);
      CompletableFuture<AppendEntriesReplyProto> result =
          parts.steps.runInline(() -> OverlappingAppends.append(self, adjusted));
      var response = isHeartbeat ? result
          : delayUntilDurable(self, request, bytes,
              AppendConfirmations.rejectIfOvertaken(result, request.getLeaderTerm(), term(self)));
      return response.thenApply(reply -> RaftMessages.payload(
          parts.watchers.addTo(AppendConfirmations.capCommit(reply, self.getRaftLog().getLastCommittedIndex()))));
    } catch (IOException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** Delays the response to an append until its entries are on disk and this member has memory for more. */
  private CompletableFuture<AppendEntriesReplyProto> delayUntilDurable(RaftServer.Division self,
      AppendEntriesRequestProto request, int bytes, CompletableFuture<AppendEntriesReplyProto> result) {
    parts.appenders.received(bytes);
    long last = request.getEntries(request.getEntriesCount() - 1).getIndex();
    if (result.isDone() && (result.isCompletedExceptionally() || result.join().getResult() != AppendResult.SUCCESS)) {
      return result; // the request was rejected, so its entries must not enter the backlog
    }
    CompletableFuture<Void> space = parts.backlog.received(last, bytes, self.getRaftLog()::getLastCommittedIndex);
    CompletableFuture<AppendEntriesReplyProto> written = confirmations.afterFsync(result);
    return space.isDone() ? written : written.thenCompose(reply -> reply.getResult() == AppendResult.SUCCESS
        ? space.thenApply(_ -> reply)
        : CompletableFuture.completedFuture(reply));
  }

  /** Waits for a vote in progress, which holds this lock from reading the log until it has changed the term. */
  private static long term(RaftServer.Division self) {
    synchronized (self) {
      return self.getInfo().getCurrentTerm();
    }
  }

  /** Returns the last index in the log or the state. */
  private static long last(RaftServer.Division self) {
    return Math.max(self.getRaftLog().getNextIndex() - 1, self.getInfo().getLastAppliedIndex());
  }

  /** Runs one of Ratis' blocking methods on a new thread, because it may wait for the disk. */
  private static CompletableFuture<Payload> runBlocking(Blocking<? extends MessageLite> method) {
    CompletableFuture<Payload> result = new CompletableFuture<>();
    Threads.start("raft-peer", () -> {
      try {
        result.complete(RaftMessages.payload(method.call()));
      } catch (IOException | RuntimeException refused) {
        result.completeExceptionally(refused);
      }
    });
    return result;
  }

  @FunctionalInterface
  private interface Blocking<R> {
    R call() throws IOException;
  }
}
