package dev.keelson.agent.csi;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports this node's CSI drivers and volumes in use to the API. Thread-safe. The worker "CSI node reporter" sends the
 * writes that no caller waits for, and retries those that fail.
 */
final class NodeReporter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeReporter.class);
  private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(15));

  /** How long after the agent's start a driver that the CSINode lists may take to register again. */
  private static final Duration START_GRACE = Duration.ofSeconds(30);

  /** Delays removing a driver's entry, so that an exiting agent, which deregisters all drivers, removes none. */
  private static final Duration REMOVAL_DELAY = Duration.ofSeconds(1);

  private enum Subject { DRIVERS, VOLUMES }

  private final ApiClient client;
  private final String node;
  private final Supplier<Collection<DriverInfo>> drivers;
  private final InstantSource clock;
  private final Instant graceEnd;
  private final WorkQueue<Subject> due;
  private final VolumesInUse inUse;
  private final Worker worker;

  /** The drivers that have registered with this agent. Guarded by this. */
  private final Set<String> seen = new HashSet<>();

  NodeReporter(ApiClient client, String node, Supplier<Collection<DriverInfo>> drivers, InstantSource clock) {
    this.client = client;
    this.node = node;
    this.drivers = drivers;
    this.clock = clock;
    this.graceEnd = clock.instant().plus(START_GRACE);
    var queue = new WorkQueue<Subject>(clock, RETRY);
    this.due = queue;
    this.worker = Workers.SYSTEM.named("CSI node reporter").dieOnFailure().build(due.drainTo(this::report));
    this.inUse = new VolumesInUse(client, node, () -> queue.add(Subject.VOLUMES));
  }

  void start() {
    worker.start();
  }

  VolumesInUse inUse() {
    return inUse;
  }

  /** Schedules a write if the Node differs from what was reported, as after it was recreated or restored. */
  void nodeChanged(Optional<Node> before, Optional<Node> after) {
    after.filter(object -> object.name().equals(node)).ifPresent(own -> {
      if (!before.map(DriverRecords::watchedFields).equals(Optional.of(DriverRecords.watchedFields(own)))) {
        due.add(Subject.DRIVERS);
      }
      if (!inUse.areListedIn(own)) {
        due.add(Subject.VOLUMES);
      }
    });
  }

  /** Records the drivers, and returns why the API rejects this one. If the API is unreachable, retries later. */
  Optional<String> writeNow(String driver) {
    try {
      return Optional.ofNullable(writeDrivers().get(driver));
    } catch (Refusal | Unreachable failed) {
      due.add(Subject.DRIVERS);
      return Optional.empty();
    }
  }

  void driverRemoved() {
    due.addAfter(Subject.DRIVERS, REMOVAL_DELAY);
  }

  private synchronized Map<String, String> writeDrivers() {
    var records = new DriverRecords(client, node);
    var current = drivers.get();
    current.forEach(driver -> seen.add(driver.name()));
    var grace = Duration.between(clock.instant(), graceEnd);
    var refusals = records.write(current, driver -> grace.isPositive() && !seen.contains(driver));
    if (!seen.containsAll(records.listed())) {
      due.addAfter(Subject.DRIVERS, grace);
    }
    return refusals;
  }

  private void report(Subject subject) {
    try {
      switch (subject) {
        case DRIVERS -> writeDrivers().forEach(
            (driver, reason) -> LOG.warn("The CSINode does not list the CSI driver {}: {}", driver, reason));
        case VOLUMES -> inUse.write();
      }
      due.forget(subject);
    } catch (Unreachable unreachable) {
      due.addAfterFailure(subject); // The node's heartbeat logs it.
    } catch (RuntimeException failed) {
      LOG.warn("Failed to update {}; will retry: {}",
          subject == Subject.DRIVERS ? "the CSINode" : "the node's volumesInUse", failed.getMessage());
      due.addAfterFailure(subject);
    }
  }

  @Override
  public void close() {
    due.close();
    worker.cancel();
  }
}
