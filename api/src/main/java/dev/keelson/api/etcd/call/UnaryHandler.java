package dev.keelson.api.etcd.call;

import java.util.concurrent.CompletableFuture;

/** The implementation of a unary RPC. */
@FunctionalInterface
public interface UnaryHandler<Q, A> {
  /**
   * Called on the connection's event loop; must not block. The future may fail with anything that {@link
   * dev.keelson.api.etcd.answer.Errors#status} understands.
   */
  CompletableFuture<A> handle(Q request);
}
