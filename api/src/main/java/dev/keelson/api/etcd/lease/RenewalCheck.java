package dev.keelson.api.etcd.lease;

import io.grpc.Attributes;
import io.grpc.Metadata;
import java.util.concurrent.CompletableFuture;

/** Checks each request of a keep-alive stream, because each names a lease. Called on event loops; must not block. */
@FunctionalInterface
public interface RenewalCheck {
  /** Fails with the status of the refusal unless the caller may send the request. */
  CompletableFuture<Void> check(Object request, Metadata headers, Attributes connection);
}
