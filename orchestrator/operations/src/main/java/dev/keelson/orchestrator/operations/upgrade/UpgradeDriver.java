package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.base.Causes;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.operations.shared.StoredRecord;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import dev.keelson.serving.lifecycle.Closer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances the stored plan while this server leads the store. The worker "upgrade" owns all fields, and is idle while
 * no upgrade is in progress.
 */
final class UpgradeDriver {
  private static final Logger LOG = LoggerFactory.getLogger(UpgradeDriver.class);
  private static final Duration RUNNING_PERIOD = Duration.ofSeconds(2);
  private static final Duration WAITING_PERIOD = Duration.ofSeconds(10);
  private static final String FILE_PREFIX = "package/";

  private final StoredUpgrade stored;
  private final MachinePoller poller;
  private final BooleanSupplier leads;
  private final UpgradeEvents events;
  private final Time clock;
  private final Worker worker;

  private boolean idle;
  /** The plan of the last step, if this server drove it. */
  private Optional<Upgrade> driven = Optional.empty();
  /** When the plan last changed. Kept in memory, so that time without a leader does not count against a machine. */
  private long unchangedSince;

  private UpgradeDriver(StoredUpgrade stored, MachinePoller poller, BooleanSupplier leads, UpgradeEvents events,
      Workers workers) {
    this.stored = stored;
    this.poller = poller;
    this.leads = leads;
    this.events = events;
    this.clock = workers.clock();
    this.worker = workers.named("upgrade").backoff(StoredRecord.BACKOFF).onFailure(this::onFailure).build(this::step);
  }

  static AutoCloseable start(StoredUpgrade stored, MachinePoller poller, BooleanSupplier leads, UpgradeEvents events,
      Workers workers) {
    var driver = new UpgradeDriver(stored, poller, leads, events, workers);
    var closer = new Closer();
    closer.add(driver.worker::cancel);
    closer.add(stored.follow(() -> driver.worker.post(driver::planChanged)));
    driver.worker.start();
    return closer;
  }

  /** Wakes only an idle worker: an active one reads the plan anyway, and its own writes must not shorten pauses. */
  private void planChanged() {
    if (idle) {
      worker.wake();
    }
  }

  private Next step() {
    idle = false;
    var plan = stored.read();
    if (plan.isEmpty() || !plan.get().inProgress()) {
      plan.ifPresent(_ -> syncCatalog());
      idle = true;
      return Next.idle();
    }
    if (!plan.equals(driven)) {
      unchangedSince = clock.monotonicNanos();
    }
    driven = plan.filter(_ -> leads.getAsBoolean());
    if (driven.isPresent()) {
      advance(plan.get(), Duration.ofNanos(clock.monotonicNanos() - unchangedSince));
    }
    return Next.after(plan.get().phase() == Phase.RUNNING ? RUNNING_PERIOD : WAITING_PERIOD);
  }

  private void onFailure(Exception cause) {
    driven = Optional.empty();
    LOG.warn("Failed to continue the upgrade; will retry: {}", Causes.of(cause));
  }

  private void advance(Upgrade plan, Duration unchanged) {
    syncCatalog();
    var quorum = new Quorum(NextStep.toPoll(plan).stream().allMatch(step -> step.machine().role() == Role.NODE)
        ? List.of() : poller.members(), poller::singleCopies);
    var current = NextStep.afterRepairs(plan, quorum);
    var next = NextStep.advance(current, poller.poll(NextStep.toPoll(current), quorum), quorum, unchanged);
    if (!next.equals(plan) && stored.replace(plan, next)) {
      events.advanced(current, next);
    }
  }

  /** Keeps the packages on the servers while the plan continues. */
  private void syncCatalog() {
    var catalog = new FileCatalog(poller.client());
    var listed = catalog.read(); // before the plan, so that the files of a newer plan are never removed
    var wanted = new HashMap<String, SharedFile>();
    stored.read().filter(Upgrade::inProgress).ifPresent(plan -> plan.packages()
        .forEach(offered -> wanted.put(FILE_PREFIX + plan.id() + "/" + offered.file().sha256(), offered.file())));
    if (!listed.entrySet().containsAll(wanted.entrySet())) {
      catalog.put(wanted);
    }
    var unused = listed.keySet().stream().filter(name -> name.startsWith(FILE_PREFIX) && !wanted.containsKey(name))
        .toList();
    if (!unused.isEmpty()) {
      catalog.remove(unused);
    }
  }
}
