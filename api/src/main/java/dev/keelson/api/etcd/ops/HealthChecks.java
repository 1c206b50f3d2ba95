package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.answer.Errors;
import dev.keelson.api.etcd.call.Limits;
import dev.keelson.api.etcd.call.Reads;
import dev.keelson.raft.Replica;
import dev.keelson.serving.metrics.Registry;
import dev.keelson.store.RangeOutcome;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.model.Alarm;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The health checks. Each completes with the reason for a failure, or empty. */
final class HealthChecks {
  private static final RangeQuery ONE_KEY = RangeQuery.all(KeyRange.single(Bytes.EMPTY));

  private final long selfId;
  private final Store store;
  private final Replica replica;
  private final Reads reads;

  HealthChecks(long selfId, Store store, Replica replica, Reads reads) {
    this.selfId = selfId;
    this.store = store;
    this.replica = replica;
    this.reads = reads;
  }

  boolean leaderKnown() {
    return replica.status().leaderId() != 0;
  }

  CompletableFuture<List<Alarm>> alarms() {
    return reads.serializable(() -> {
      try (View view = store.view()) {
        return view.alarms();
      }
    });
  }

  /** Checks that a serializable or linearizable read succeeds. */
  CompletableFuture<Optional<String>> read(boolean serializable) {
    return reads.probe(serializable, this::readOne)
        .handle((_, failure) -> failure == null ? Optional.empty() : Optional.of(text(failure)));
  }

  /** Checks that no alarm of this kind is raised. */
  CompletableFuture<Optional<String>> alarm(Alarm.Kind kind) {
    return alarms().handle((alarms, failure) -> {
      if (failure != null) {
        return Optional.of(text(failure));
      }
      boolean raised = alarms.stream().anyMatch(alarm -> alarm.kind() == kind);
      return raised ? Optional.of("alarm activated: " + kind) : Optional.empty();
    });
  }

  /** Checks that this member is not a learner, since learners do not serve clients. */
  CompletableFuture<Optional<String>> nonLearner() {
    return reads.serializable(() -> {
      try (View view = store.view()) {
        boolean isLearner = view.members().stream().anyMatch(member -> member.id() == selfId && member.learner());
        return isLearner ? Optional.of("not supported for learner") : Optional.empty();
      }
    });
  }

  /** Renders the metrics on a reader thread, because some come from the store. */
  CompletableFuture<byte[]> renderMetrics(Registry registry) {
    return reads.serializable(registry::render);
  }

  static String text(Throwable failure) {
    return String.valueOf(Errors.status(failure).getDescription());
  }

  private RangeOutcome readOne() {
    try (View view = store.view()) {
      return view.range(ONE_KEY, Limits.RANGE_HELD_BYTES_MAX);
    }
  }
}
