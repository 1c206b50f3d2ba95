package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.endpoint.Component;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.time.InstantSource;
import java.util.Optional;

/** The status of a component that uses leader election: healthy while its lease in kube-system is held. */
record LeaderComponent(String name, String lease, Lookup lookup, InstantSource clock) {
  Component component() {
    return new Component(name, this::problem);
  }

  private Optional<String> problem() {
    return lookup.find(Lease.TYPE, "kube-system", lease)
        .filter(this::isHeld)
        .map(_ -> Optional.<String>empty())
        .orElseGet(() -> Optional.of("nobody holds the lease kube-system/" + lease));
  }

  private boolean isHeld(Lease held) {
    int seconds = held.spec().leaseDurationSeconds().orElse(0);
    return held.spec().renewTime().filter(renewed -> renewed.plusSeconds(seconds).isAfter(clock.instant())).isPresent();
  }
}
