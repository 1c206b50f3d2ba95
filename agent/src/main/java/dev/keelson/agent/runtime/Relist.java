package dev.keelson.agent.runtime;

import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.Container;
import dev.keelson.agent.runtime.cri.proto.ContainerState;
import dev.keelson.agent.runtime.cri.proto.PodSandbox;
import dev.keelson.agent.runtime.cri.proto.PodSandboxState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the sandboxes and containers that no longer run. Usually it lists only those that have stopped, so that the
 * responses are empty on an idle node. Only the worker "runtime events" calls it.
 */
final class Relist {
  /** Only a complete list shows what another program has removed, and containers in an unknown state. */
  static final Duration FULL_LIST_PERIOD = Duration.ofSeconds(10);

  private final Cri cri;
  private final InstantSource clock;
  private Instant fullListDue = Instant.MIN;

  /** Selects the ids that may have stopped. Check their status, because they may have started after the list. */
  record Stopped(Predicate<String> sandbox, Predicate<String> container) {}

  Relist(Cri cri, InstantSource clock) {
    this.cri = cri;
    this.clock = clock;
  }

  Stopped next() throws CriFailure {
    try {
      return clock.instant().isBefore(fullListDue) ? listStopped() : listAll();
    } catch (CriFailure failed) {
      fullListDue = Instant.MIN; // a runtime that restarts may lose containers
      throw failed;
    }
  }

  private Stopped listStopped() throws CriFailure {
    var containers = cri.containers().list(ContainerState.CONTAINER_EXITED).stream().map(Container::getId)
        .collect(Collectors.toSet());
    var sandboxes = cri.sandboxes().list(PodSandboxState.SANDBOX_NOTREADY).stream().map(PodSandbox::getId)
        .collect(Collectors.toSet());
    return new Stopped(sandboxes::contains, containers::contains);
  }

  private Stopped listAll() throws CriFailure {
    var all = Inventory.read(cri);
    fullListDue = clock.instant().plus(FULL_LIST_PERIOD);
    return new Stopped(id -> !all.isReady(id), id -> !all.isRunning(id));
  }
}
