package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the results of transfers. The write is synchronous, because a failed restore into a new claim deletes its
 * volume, and the event is then the only place where the command finds the cause.
 */
record TransferEvents(ApiClient client) {
  private static final Logger LOG = LoggerFactory.getLogger(TransferEvents.class);
  private static final String FAILED = "VolumeTransferFailed";

  void succeeded(TransferState state, String message, Instant now) {
    var reason = state.transfer().isMove() ? "VolumeMoved" : "VolumeRestored";
    write(state, state.volume().spec().claimRef(),
        Event.empty().setType("Normal").setReason(reason).setMessage(message), now);
  }

  void failed(TransferState state, Instant now) {
    var volume = state.volume();
    var about = !state.transfer().newClaim() ? volume.spec().claimRef() : ObjectReference.empty()
        .setApiVersion("v1").setKind("PersistentVolume").setName(volume.name()).setUid(volume.uid());
    write(state, about, Event.empty().setType("Warning").setReason(FAILED).setMessage(state.transfer().message()), now);
  }

  /** Returns the cause of the failure of the restore that created this volume. */
  Optional<String> failure(String volume) {
    return client.list(Event.TYPE, new Selection("default", "", "involvedObject.name=" + volume + ",reason=" + FAILED))
        .stream().findFirst().map(Event::message);
  }

  private void write(TransferState state, ObjectReference about, Event event, Instant now) {
    LOG.info("{} for claim {}: {}", event.reason(), state.claim(), event.message());
    event.setInvolvedObject(about.copy()).setCount(1).setFirstTimestamp(now).setLastTimestamp(now);
    event.editSource().setComponent("keelson-volumes");
    event.editMetadata().setName(state.volume().name() + "." + state.transfer().id());
    try {
      client.createIfAbsent(Event.TYPE, about.namespace().isEmpty() ? "default" : about.namespace(), event);
    } catch (Refusal refusal) {
      LOG.warn("Failed to record an event for claim {}: {}", state.claim(), refusal.text());
    }
  }
}
