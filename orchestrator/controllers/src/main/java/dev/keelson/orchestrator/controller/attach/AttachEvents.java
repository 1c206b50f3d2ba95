package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.ApiObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Records the warnings of one pass over a node, except repeats of the last pass. One worker uses an instance. */
final class AttachEvents {
  /** Pods get a warning if the driver has no result after this time, which is Kubernetes' timeout for an attempt. */
  private static final Duration ATTACH_TIMEOUT = Duration.ofMinutes(2);

  private final EventRecorder events;
  private final Set<Warning> previous;
  private final Set<Warning> current = new HashSet<>();

  /** {@code attempt} distinguishes failures that have the same message. */
  record Warning(String uid, String message, String attempt) {}

  AttachEvents(EventRecorder events, Set<Warning> previous) {
    this.events = events;
    this.previous = previous;
  }

  Set<Warning> recorded() {
    return current;
  }

  void cannotAttach(DesiredVolume demand, String message) {
    cannotAttach(demand, message, "");
  }

  private void cannotAttach(DesiredVolume demand, String message, String attempt) {
    demand.pods().forEach(pod -> warn(pod, "FailedAttachVolume", message, attempt));
  }

  void attachFailed(DesiredVolume demand, String cause, String attempt) {
    cannotAttach(demand, demand.message("AttachVolume.Attach failed", ": " + cause), attempt);
  }

  /** Reports the driver's error or timeout, and returns the delay until the next check. */
  Optional<Duration> check(Attachment attachment, Optional<DesiredVolume> demand, Instant now) {
    var error = attachment.error().message();
    var time = attachment.error().timeText();
    if (attachment.isDetaching() && !error.isEmpty()) {
      warn(attachment.object(), "FailedDetachVolume",
          "DetachVolume.Detach failed on node \"" + attachment.object().spec().nodeName() + "\" : " + error, time);
    }
    if (demand.isEmpty() || attachment.isAttached()) {
      return Optional.empty();
    }
    if (!error.isEmpty()) {
      attachFailed(demand.get(), attachment.isDetaching() ? "volume attachment is being deleted: " + error : error,
          time);
      return Optional.empty();
    }
    var began = attachment.object().metadata().deletionTimestamp()
        .or(() -> attachment.object().metadata().creationTimestamp()).orElse(now);
    long timeouts = Duration.between(began, now).dividedBy(ATTACH_TIMEOUT);
    if (timeouts > 0) {
      var volume = demand.get().volume();
      attachFailed(demand.get(), "timed out waiting for external-attacher of " + volume.driver() + " CSI driver to "
          + (attachment.isDetaching() ? "detach" : "attach") + " volume " + volume.handle(), Long.toString(timeouts));
    }
    return Optional.of(Duration.between(now, began.plus(ATTACH_TIMEOUT.multipliedBy(timeouts + 1))));
  }

  private void warn(ApiObject involved, String reason, String message, String attempt) {
    var warning = new Warning(involved.uid(), message, attempt);
    if (current.add(warning) && !previous.contains(warning)) {
      events.record(involved, EventType.WARNING, reason, message);
    }
  }
}
