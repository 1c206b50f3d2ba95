package dev.keelson.orchestrator.client.event;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.Correlator.Action;
import dev.keelson.orchestrator.client.event.Correlator.Written;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Event;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes events to the API, one after the other, on the worker "events". Recorders are for any thread. */
public final class EventWriter implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);

  private final ApiClient client;
  private final InstantSource clock;
  private final BlockingQueue<SourcedEvent> waiting = new ArrayBlockingQueue<>(Limits.QUEUE_SIZE);
  private final Correlator correlator = new Correlator();
  private final Worker worker;

  private record SourcedEvent(EventSource source, ObjectEvent event) {}

  private EventWriter(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
    this.worker = Workers.SYSTEM.named("events").build(this::writeNext);
  }

  public static EventWriter start(ApiClient client, InstantSource clock) {
    var writer = new EventWriter(client, clock);
    writer.worker.start();
    return writer;
  }

  public EventRecorder recorder(EventSource source) {
    return new EventRecorder() {
      @Override
      public void record(ObjectNode about, EventType type, String reason, String message) {
        recordPart(about, "", type, reason, message);
      }

      @Override
      public void recordPart(ObjectNode about, String fieldPath, EventType type, String reason, String message) {
        offer(source, new ObjectEvent(ObjectEvent.Subject.of(ApiObject.of(about)), fieldPath, type, reason, message,
            clock.instant()));
      }
    };
  }

  private void offer(EventSource source, ObjectEvent event) {
    if (waiting.offer(new SourcedEvent(source, event))) {
      worker.wake();
    } else {
      LOG.debug("Dropped an event from {}: {}", source.component(), event.message());
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }

  private Next writeNext() {
    var next = waiting.poll();
    if (next == null) {
      return Next.idle();
    }
    try {
      write(next.source(), next.event());
    } catch (Refusal | Unreachable lost) {
      LOG.debug("Failed to write an event from {}: {}", next.source().component(), lost.getMessage());
    }
    return Next.now();
  }

  private void write(EventSource source, ObjectEvent event) {
    switch (correlator.correlate(source, event)) {
      case Action.Drop() -> { }
      case Action.Create create -> create(source, event, create);
      case Action.Count count -> count(source, event, count);
    }
  }

  private void create(EventSource source, ObjectEvent event, Action.Create create) {
    var created = client.create(Event.TYPE, event.namespace(), event.event(source, create.message()));
    correlator.recordWritten(create.same(), new Written(created.name(), 1));
  }

  private void count(EventSource source, ObjectEvent event, Action.Count count) {
    var body = Event.empty().setCount(count.written().count())
        .setMessage(count.message()).setLastTimestamp(event.at());
    try {
      client.patch(Event.TYPE, new ObjectKey(event.namespace(), count.written().name()), Patch.strategic(body));
      correlator.recordWritten(count.same(), count.written());
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
      // The Event has expired: the server keeps events for an hour.
      correlator.forget(count.same());
      create(source, event, new Action.Create(count.same(), count.message()));
    }
  }
}
