package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.base.GoDialer;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resets the connections to API servers that have left the Service {@code kubernetes}. A machine without power does not
 * close them. Without its conntrack entry, the next packet of such a connection reaches a live server, which resets it.
 *
 * <p>A server that is shutting down or overloaded leaves too, but still responds. Without the entry, its response would
 * be lost, and the client would wait until its next TCP keep-alive. So a machine that is up gets a grace period.
 *
 * <p>Each server that has left has a worker "departed server". All methods are for any thread.
 */
final class DepartedServers implements AutoCloseable {
  /** Longer than a server takes to finish its requests at a shutdown. */
  static final Duration GRACE = Duration.ofSeconds(20);

  /** Long enough for one retransmission of a SYN. */
  private static final Duration PROBE_TIMEOUT = Duration.ofMillis(1500);

  private final Duration grace;
  private final Flows flows;
  private final Map<ProxyEndpoint, Worker> waiting = new HashMap<>();

  /** Deletes the conntrack entries that these arguments select. */
  interface Flows {
    void deleteEntries(List<String> flow) throws InterruptedException;
  }

  DepartedServers(Duration grace, Flows flows) {
    this.grace = grace;
    this.flows = flows;
  }

  /** Handles a change of the plans of the Service {@code kubernetes}. Does not block. */
  synchronized void update(List<PortPlan> before, List<PortPlan> after) {
    waiting.values().removeIf(Worker::hasEnded);
    var present = after.stream().flatMap(plan -> plan.answering().stream()).toList();
    present.forEach(server -> Optional.ofNullable(waiting.remove(server)).ifPresent(Worker::cancel));
    for (var plan : before) {
      plan.answering().stream().filter(server -> !present.contains(server)).forEach(server -> waiting.computeIfAbsent(
          server, _ -> Workers.SYSTEM.named("departed server").start(new Departure(plan, server))));
    }
  }

  /** The first run probes the server, and the second resets its connections. */
  private final class Departure implements Task {
    private final PortPlan plan;
    private final ProxyEndpoint server;
    private boolean probed;

    Departure(PortPlan plan, ProxyEndpoint server) {
      this.plan = plan;
      this.server = server;
    }

    @Override
    public Next run() throws InterruptedException {
      if (!probed) {
        probed = true;
        return isUp(server) ? Next.after(grace) : Next.now();
      }
      for (var flow : StaleFlows.toEndpoint(plan, server)) {
        flows.deleteEntries(flow);
      }
      return Next.done();
    }
  }

  /** Whether the server's kernel responds, which does not depend on the load. */
  private static boolean isUp(ProxyEndpoint server) {
    try (var _ = GoDialer.connect(server.address(), server.port(), PROBE_TIMEOUT)) {
      return true;
    } catch (IOException failed) {
      return failed instanceof ConnectException;
    }
  }

  @Override
  public synchronized void close() {
    waiting.values().forEach(Worker::cancel);
  }
}
