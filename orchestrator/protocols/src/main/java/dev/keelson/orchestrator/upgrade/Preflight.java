package dev.keelson.orchestrator.upgrade;

import java.util.Locale;
import java.util.Optional;

/** Decides whether a machine accepts an order, before it fetches anything. */
final class Preflight {
  private Preflight() {}

  static Optional<String> refusal(UpgradeOrder order, MachineReport facts) {
    if (!order.id().matches("[\\w.-]{1,100}") || !order.version().matches("[\\w.+~:-]{1,100}")) {
      return Optional.of("the order's ID or version is malformed");
    }
    if (facts.switchedOff()) {
      return Optional.of("upgrades are switched off by " + MachineReport.SWITCH);
    }
    if (!facts.obstacle().isEmpty()) {
      return Optional.of(facts.obstacle());
    }
    if (order.rollback()) {
      return order.version().equals(facts.previousVersion()) ? Optional.empty()
          : Optional.of("version " + order.version() + " was not kept on this machine, so install it by hand");
    }
    if (order.kind() != facts.kind()) {
      return Optional.of("this machine needs a package of the kind " + facts.kind().name().toLowerCase(Locale.ROOT));
    }
    if (PackageVersions.compare(order.version(), facts.version()) < 0) {
      return Optional.of("version " + order.version() + " is older than the installed " + facts.version());
    }
    long missing = UpgradeOrder.missingMebibytes(order.size(), facts.freeBytes());
    return missing == 0 ? Optional.empty() : Optional.of("the upgrade needs another " + missing
        + " MiB of disk space in /var/lib and " + facts.installed().prefix());
  }
}
