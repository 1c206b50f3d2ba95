package dev.keelson.api.etcd.watch;

import dev.keelson.store.model.KeyRange;
import io.grpc.Attributes;
import io.grpc.Metadata;
import java.util.Optional;
import java.util.function.Function;

/** Checks whether a caller may watch a range. Called on event loops and on the hub's loop; must not block. */
@FunctionalInterface
public interface WatchAuthorizer {
  WatchAuthorizer ALL = (_, _) -> _ -> Optional.empty();

  /** Returns the check for one stream, which gives the reason why a range may not be watched, or empty. */
  Function<KeyRange, Optional<String>> of(Metadata headers, Attributes connection);
}
