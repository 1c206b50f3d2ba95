package dev.keelson.api.etcd.lease;

import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import io.grpc.Attributes;
import io.grpc.Metadata;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Checks each request of a keep-alive stream, because each names a lease. Called on event loops; must not block. */
@FunctionalInterface
public interface RenewalCheck {
  /** Returns the check for one stream, which fails with a gRPC status unless the caller may send the request. */
  Function<LeaseKeepAliveRequest, CompletableFuture<Void>> forRenewals(Metadata headers, Attributes connection);
}
