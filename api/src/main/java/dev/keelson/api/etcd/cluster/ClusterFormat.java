package dev.keelson.api.etcd.cluster;

import dev.keelson.api.etcd.call.Backend;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import dev.keelson.store.View;
import dev.keelson.store.command.Command;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Lets a feature write a new data format only when all members can read it (decision 0026). Thread-safe and
 * non-blocking.
 */
public final class ClusterFormat {
  /** The format needed for several learners, encrypted values and rotated keys. */
  public static final int THIRD = DataFormat.THIRD;
  /** This program reads all formats up to this one. */
  public static final int NEWEST = DataFormat.NEWEST;
  private static final Executor THREADS = Threads.executor("cluster format");

  private final Backend backend;
  private final Query query;

  /** Queries another member for the newest format that it reads. Blocks. */
  @FunctionalInterface
  public interface Query {
    int newestFormat(Member member) throws IOException;
  }

  /**
   * @param confirms whether the member reads the format; an unreachable member that never started is no obstacle
   */
  private record Confirmation(long id, boolean confirms, Optional<String> obstacle) {}

  public ClusterFormat(Backend backend, Query query) {
    this.backend = backend;
    this.query = query;
  }

  /** Returns the format in use, as this member has applied it. */
  public int inUse() {
    return backend.store().format();
  }

  /**
   * Makes the cluster use at least {@code format}, permanently, if all members read it. Call it before each use of a
   * feature that needs the format: once the format is in use, the future completes at once, even without a leader.
   *
   * @return empty if the format is in use now; otherwise a sentence that names the blocking member and the remedy.
   *     Fails like a write if there is no leader
   */
  public CompletableFuture<Optional<String>> require(int format) {
    if (!DataFormat.isReadable(format)) {
      throw new IllegalArgumentException("there is no data format " + format);
    }
    return inUse() >= format
        ? CompletableFuture.completedFuture(Optional.empty())
        : backend.reads().barrier().thenComposeAsync(_ -> raise(format), THREADS);
  }

  /** Blocks while it queries the members. */
  private CompletableFuture<Optional<String>> raise(int format) {
    if (inUse() >= format) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    if (backend.store().isDowngrading()) {
      return CompletableFuture.completedFuture(Optional.of("a downgrade is enabled, which rules out data format "
          + format + "; run 'keelson-etcdctl downgrade cancel' first"));
    }
    List<Confirmation> confirmations = members().stream()
        .map(member -> CompletableFuture.supplyAsync(() -> queryMember(member, format), THREADS)).toList()
        .stream().map(CompletableFuture::join).toList();
    Optional<String> obstacle = confirmations.stream().flatMap(confirmation -> confirmation.obstacle().stream())
        .findFirst();
    if (obstacle.isPresent()) {
      return CompletableFuture.completedFuture(obstacle);
    }
    var readers = confirmations.stream().filter(Confirmation::confirms).map(Confirmation::id).toList();
    return backend.proposals().submit(new Command.RaiseFormat(format, readers))
        // The command has no effect if another member has started meanwhile, which is then queried too.
        .thenComposeAsync(_ -> raise(format), THREADS);
  }

  private List<Member> members() {
    try (View view = backend.store().view()) {
      return view.members();
    }
  }

  private Confirmation queryMember(Member member, int format) {
    boolean started = !member.name().isEmpty();
    String subject = "member " + (started ? member.name() : Long.toHexString(member.id()));
    try {
      return member.id() == backend.headers().memberId() || query.newestFormat(member) >= format
          ? new Confirmation(member.id(), true, Optional.empty())
          : new Confirmation(member.id(), false, Optional.of(
              subject + " runs an older release, which cannot read data format " + format + "; upgrade it first"));
    } catch (IOException unreachable) {
      return new Confirmation(member.id(), false, started
          ? Optional.of(subject + " has to confirm that it reads data format "
          + format + ", but does not respond (" + Causes.describeConnectionError(unreachable)
          + "); start it or remove it") : Optional.empty());
    }
  }
}
