package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequestCondition;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.view.AnyCondition;
import java.util.Collections;
import java.util.Set;

/** Completes the status that a client writes with the fields that the server maintains. */
final class StatusUpdates {
  private static final Set<String> DECISIONS = Set.of("Approved", "Denied");

  private StatusUpdates() {}

  /** Records when the phase changed, unless the client has set that time. */
  static void persistentVolume(PersistentVolume volume, PersistentVolume old, String now) {
    var status = volume.editStatus();
    var before = old.status();
    if (status.hasLastPhaseTransitionTime()
        && !status.lastPhaseTransitionTimeText().equals(before.lastPhaseTransitionTimeText())) {
      return;
    }
    if (!status.phaseText().equals(before.phaseText())) {
      status.setLastPhaseTransitionTimeText(now);
    } else if (before.hasLastPhaseTransitionTime()) {
      status.setLastPhaseTransitionTimeText(before.lastPhaseTransitionTimeText());
    }
  }

  static void approval(CertificateSigningRequest request, CertificateSigningRequest old, String now) {
    request.status().conditions().forEach(condition -> addTimes(condition, old, now));
  }

  /** Only the subresource approval changes a decision. Validation refuses one that is added or removed here. */
  static void signingRequest(CertificateSigningRequest request, CertificateSigningRequest old, String now) {
    var types = request.status().conditions().stream().map(AnyCondition::type).toList();
    var single = DECISIONS.stream().filter(type -> Collections.frequency(types, type) == 1).toList();
    request.status().conditions().forEach(condition -> {
      if (single.contains(condition.type())) {
        old.status().condition(condition.type())
            .ifPresent(decision -> condition.tree().removeAll().setAll(decision.copy().tree()));
      } else {
        addTimes(condition, old, now);
      }
    });
  }

  private static void addTimes(
      CertificateSigningRequestCondition condition, CertificateSigningRequest old, String now) {
    if (!condition.hasLastUpdateTime()) {
      condition.setLastUpdateTimeText(now);
    }
    if (!condition.hasLastTransitionTime()) {
      condition.setLastTransitionTimeText(old.status().condition(condition.type())
          .filter(before -> before.status().equals(condition.status()) && before.hasLastTransitionTime())
          .map(CertificateSigningRequestCondition::lastTransitionTimeText)
          .orElse(now));
    }
  }
}
