package dev.keelson.api.etcd.tree;

import dev.keelson.api.etcd.call.Reads;
import dev.keelson.base.time.WallTime;
import dev.keelson.raft.Replica;
import dev.keelson.store.Tree;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreePath;
import dev.keelson.store.v2.TreeReply;
import dev.keelson.store.v2.TreeStats;
import dev.keelson.store.v2.TtlOptions;
import dev.keelson.store.v2.watch.TreeHub;
import dev.keelson.store.v2.watch.TreeSink;
import dev.keelson.store.v2.watch.TreeWatchRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Reads, changes and watches the v2 API's tree on this member. Thread-safe and non-blocking. Refusals are replies;
 * futures fail with a {@link dev.keelson.raft.ReplicationException}, or as those of {@link Reads} do.
 */
public final class TreeService {
  private final Tree tree;
  private final TreeHub hub;
  private final Replica replica;
  private final Reads reads;
  private final Duration timeout;
  private final WallTime clock;

  public TreeService(Tree tree, TreeHub hub, Replica replica, Reads reads, Duration timeout, WallTime clock) {
    this.tree = tree;
    this.hub = hub;
    this.replica = replica;
    this.reads = reads;
    this.timeout = timeout;
    this.clock = clock;
  }

  /** Returns this member's time, which is part of commands. */
  public long nowNanos() {
    return clock.unixNanos();
  }

  /** Returns the options for a write without a TTL. */
  public TtlOptions permanent() {
    return TtlOptions.permanent(nowNanos());
  }

  /** Completes when this member has applied the command. */
  public CompletableFuture<TreeReply> submit(TreeCommand command) {
    return replica.propose(new Command.Tree(command), timeout).thenApply(TreeService::replyOf);
  }

  /** Returns a file if it is in memory on this member; never blocks. */
  public Optional<TreeReply> getCached(TreePath path) {
    return tree.getCached(path, nowNanos());
  }

  /**
   * Reads a node, a directory with its children or, recursively, with all that is below it, in the order of bytes.
   *
   * @param quorum whether the read is linearizable
   */
  public CompletableFuture<TreeReply> get(TreePath path, boolean recursive, boolean quorum) {
    return reads.read(!quorum, () -> tree.get(path, recursive, nowNanos(), Limits.LISTING_HELD_BYTES_MAX));
  }

  /** Completes once this member has everything that any member had acknowledged before the call. */
  public CompletableFuture<Void> confirmed() {
    return reads.barrier();
  }

  /** Runs {@code read} on a reader thread, for the chunks of a large listing. */
  public <A> CompletableFuture<A> read(Supplier<A> read) {
    return reads.serializable(read);
  }

  /** Begins a watch on what this member applies. The sink is called by the hub's thread. */
  public void watch(TreeSink sink, TreeWatchRequest request) {
    hub.watch(sink, request);
  }

  public long index() {
    return tree.index();
  }

  /** Counts a get that etcd performs implicitly and this member does not: of the v2 auth flag, or for health. */
  public void countGet(boolean success) {
    tree.countGet(success);
  }

  /** Returns the statistics for {@code /v2/stats/store}. */
  public TreeStats stats() {
    return tree.stats(hub.watchers());
  }

  private static TreeReply replyOf(Reply reply) {
    if (reply instanceof Reply.Tree(long _, var treeReply)) {
      return treeReply;
    }
    throw new IllegalStateException("unexpected reply from the v2 store: " + reply);
  }
}
