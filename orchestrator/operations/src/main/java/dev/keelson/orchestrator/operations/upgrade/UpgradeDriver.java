package dev.keelson.orchestrator.operations.upgrade;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Upgrade.Phase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Advances the stored plan while this server leads the store. One thread, which sleeps while no plan continues. */
final class UpgradeDriver {
  private static final Duration WHILE_RUNNING = Duration.ofSeconds(2);
  private static final Duration WHILE_WAITING = Duration.ofSeconds(10);
  private static final String FILE_PREFIX = "package/";

  private final StoredUpgrade stored;
  private final Survey survey;
  private final BooleanSupplier leads;
  private final UpgradeEvents events;

  UpgradeDriver(StoredUpgrade stored, Survey survey, BooleanSupplier leads, UpgradeEvents events) {
    this.stored = stored;
    this.survey = survey;
    this.leads = leads;
    this.events = events;
  }

  /** Returns when the plan has ended. */
  void run() {
    var plan = stored.read();
    // Not in the plan: the time in which no server could drive it does not count against a machine.
    long since = SystemTime.CLOCK.monotonicNanos();
    try {
      while (plan.isPresent() && plan.get().continues() && !Thread.currentThread().isInterrupted()) {
        boolean drives = leads.getAsBoolean();
        if (drives) {
          advance(plan.get(), Duration.ofNanos(SystemTime.CLOCK.monotonicNanos() - since));
        }
        Thread.sleep(plan.get().phase() == Phase.RUNNING ? WHILE_RUNNING : WHILE_WAITING);
        var next = stored.read();
        if (!drives || !next.equals(plan)) {
          since = SystemTime.CLOCK.monotonicNanos();
        }
        plan = next;
      }
      if (plan.isPresent()) {
        syncCatalog();
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void advance(Upgrade plan, Duration unchanged) {
    syncCatalog();
    var quorum = new Quorum(NextStep.due(plan).stream().allMatch(step -> step.machine().role() == Role.NODE)
        ? List.of() : survey.members());
    var current = NextStep.afterRepairs(plan, quorum);
    var next = NextStep.advance(current, survey.poll(NextStep.due(current), quorum), quorum, unchanged);
    if (!next.equals(plan) && stored.replace(plan, next)) {
      events.advanced(current, next);
    }
  }

  /** Keeps the packages on the servers while the plan continues. */
  private void syncCatalog() {
    var catalog = new FileCatalog(survey.client());
    var listed = catalog.read(); // before the plan, so that the files of a newer plan are never removed
    var wanted = new HashMap<String, SharedFile>();
    stored.read().filter(Upgrade::continues).ifPresent(plan -> plan.packages()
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
