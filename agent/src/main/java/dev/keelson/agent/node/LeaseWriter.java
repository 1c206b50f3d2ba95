package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.util.function.UnaryOperator;

/** Wraps each write of a node's Lease, so that fencing can annotate and time it. */
@FunctionalInterface
public interface LeaseWriter {
  LeaseWriter PLAIN = (renewal, request) -> request.apply(renewal);

  /** Sends the renewal with {@code request}, and returns the server's response. */
  Lease write(Lease renewal, UnaryOperator<Lease> request);
}
