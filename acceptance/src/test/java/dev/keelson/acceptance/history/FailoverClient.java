package dev.keelson.acceptance.history;

import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.wire.Wire;
import io.grpc.ClientInterceptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** A client that goes to the next member when one does not answer. Owned by one thread. */
final class FailoverClient implements AutoCloseable {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);
  private static final Duration BETWEEN_CALLS = Duration.ofMillis(15);
  // A member that refuses at once must not be asked ten thousand times a second.
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(20);

  private final Cluster cluster;
  private final ClientInterceptor between;
  private int member;
  private Wire wire;

  FailoverClient(Cluster cluster, int member, ClientInterceptor between) {
    this.cluster = cluster;
    this.between = between;
    this.member = member % cluster.members().size();
    this.wire = Wire.to(cluster.member(this.member), CALL_LIMIT, between);
  }

  /** Leaves the processor to others for a moment: many faults count here, not many calls. */
  void rest() {
    LockSupport.parkNanos(BETWEEN_CALLS.toNanos());
  }

  /** The answer, or nothing when it is unknown whether the call had an effect. */
  <T> Optional<T> call(Function<Wire, T> call) {
    try {
      return Optional.of(call.apply(wire));
    } catch (StatusRuntimeException | CompletionException failed) {
      moveOn();
      return Optional.empty();
    }
  }

  private void moveOn() {
    LockSupport.parkNanos(PAUSE_AFTER_FAILURE.toNanos());
    wire.close();
    member = (member + 1) % cluster.members().size();
    wire = Wire.to(cluster.member(member), CALL_LIMIT, between);
  }

  @Override
  public void close() {
    wire.close();
  }
}
