package dev.keelson.orchestrator.server.background;

import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.allocate.Repair;
import dev.keelson.orchestrator.allocate.ServiceAllocator;
import dev.keelson.orchestrator.bootstrap.InitialObjects;
import dev.keelson.orchestrator.endpoint.CatalogLookup;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The regular background tasks of a server. The worker "housekeeping" runs them, and owns {@code nextRepair}. */
public final class Housekeeping implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);

  /** kube-apiserver's interval for repairing allocations. */
  private static final Duration REPAIR_INTERVAL = Duration.ofMinutes(3);

  private static final Duration SERVICES_INTERVAL = Duration.ofSeconds(10);

  private final InitialObjects initialObjects;
  private final ServiceCidrKeeper serviceCidr;
  private final Repair repair;
  private final Optional<String> dnsAddress;
  private final LocalApiServices services;
  private final CatalogLookup lookup;
  private final InstantSource clock;
  private final Worker worker;
  private Instant nextRepair = Instant.EPOCH;

  public Housekeeping(
      InitialObjects initialObjects, ServiceCidrKeeper serviceCidr, ServiceAllocator allocator,
      LocalApiServices services, CatalogLookup lookup, InstantSource clock, boolean reservesDnsAddress) {
    this.initialObjects = initialObjects;
    this.serviceCidr = serviceCidr;
    this.repair = allocator.repair();
    this.dnsAddress = reservesDnsAddress ? allocator.dnsAddress() : Optional.empty();
    this.services = services;
    this.lookup = lookup;
    this.clock = clock;
    this.worker = Workers.SYSTEM.named("housekeeping").repeat(SERVICES_INTERVAL, this::runTasks);
  }

  private void runTasks() {
    attempt("reconcile ServiceCIDR kubernetes", serviceCidr::ensure);
    attempt("reconcile Service kubernetes", initialObjects::ensureService);
    attempt("reconcile the APIServices of this server", services::ensure);
    if (!clock.instant().isBefore(nextRepair)) {
      // Users may delete all service accounts of a namespace, and agents need theirs to set up pod networking.
      attempt("reconcile the cluster's built-in objects", initialObjects::ensure);
      attempt("repair cluster IP and node port allocations", this::repair);
      attempt("reconcile Service kube-dns", () -> dnsAddress.ifPresent(initialObjects::ensureDns));
      nextRepair = clock.instant().plus(REPAIR_INTERVAL);
    }
  }

  private void repair() {
    var repaired = repair.run(() -> lookup.all(Service.TYPE));
    if (repaired.addressesAdded() + repaired.addressesDropped() + repaired.portsChanged() > 0) {
      LOG.warn("Repaired cluster IP and node port allocations: {}", repaired);
    }
  }

  private static void attempt(String what, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failed) {
      LOG.warn("Failed to {}; will retry", what, failed);
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
