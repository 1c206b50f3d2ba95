package dev.keelson.orchestrator.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.Change;
import dev.keelson.orchestrator.cache.Watch;
import dev.keelson.orchestrator.cache.WatchItem;
import dev.keelson.orchestrator.cache.WatchItem.Bookmark;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.InProcessCall;
import dev.keelson.orchestrator.call.StatusJson;
import dev.keelson.orchestrator.endpoint.output.EventEncoding;
import dev.keelson.orchestrator.endpoint.output.EventStream;
import dev.keelson.orchestrator.endpoint.output.JoinedLines;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Selections;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.flow.WatchStart;
import dev.keelson.orchestrator.request.ResponseFormat.Form;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.table.PartialMetadata;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.PartialObjectMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Handles a watch: streams the changes of a collection on the request's thread until the watch ends. */
final class WatchEndpoint implements Endpoint {
  private final Presenter presenter;
  private final RandomGenerator random;
  private final JoinedLines lines = new JoinedLines();
  private final JoinedLines frames = new JoinedLines();

  WatchEndpoint(Presenter presenter, RandomGenerator random) {
    this.presenter = presenter;
    this.random = random;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    served.warnIfDeprecated(call);
    try {
      stream(call, served.seenBy(call.user()));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void stream(ApiCall call, ServedVersion served) throws InterruptedException {
    var acceptance = served.watchAcceptance(call);
    var form = EventEncoding.of(acceptance, served);
    var query = ListOptions.watch(call.query(), random);
    try (var watch = served.cache().watch(query, Selections.of(call, served))) {
      boolean asCached = acceptance.form() == Form.WHOLE && !served.isConverted();
      if (asCached && call.http() instanceof InProcessCall) {
        streamInProcess(call, new SharedChanges(watch, bookmark -> bookmark(served, Form.WHOLE, bookmark)));
        return;
      }
      var events = open(call, form, watch::close);
      pump(watch, events, form, item -> switch (item) {
        case Change change when asCached -> form.encodeCached(change);
        case Change change -> form.event(
            change.type().name(), presenter.toForm(served, acceptance, change.object().tree()));
        case Bookmark bookmark -> form.event("BOOKMARK", bookmark(served, acceptance.form(), bookmark));
      });
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.EXPIRED) {
        throw refusal;
      }
      sendExpired(call, form, refusal);
    }
  }

  /** Initial events need no flow control seats here, because nothing is encoded. */
  private static void streamInProcess(ApiCall call, SharedChanges changes) throws InterruptedException {
    call.begin(changes);
    WatchStart.complete();
    changes.awaitClosed();
  }

  /** Opens the event stream. Concatenated events are shared among the watchers that use the same encoding. */
  private EventStream open(ApiCall call, EventEncoding form, Runnable disconnected) {
    return EventStream.open(call, form, form instanceof EventEncoding.Lines ? lines : frames, disconnected);
  }

  private static void pump(Watch watch, EventStream events, EventEncoding form, Function<WatchItem, byte[]> encoder)
      throws InterruptedException {
    try {
      boolean starting = checkInitialEvents(watch);
      for (var items = watch.next(); !items.isEmpty(); items = watch.next()) {
        var messages = new ArrayList<byte[]>(items.size());
        items.forEach(item -> messages.add(encoder.apply(item)));
        events.write(messages);
        starting = starting && checkInitialEvents(watch);
      }
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.EXPIRED) {
        throw refusal;
      }
      events.write(List.of(form.event("ERROR", StatusJson.of(refusal))));
    } finally {
      events.end(); // also when an object cannot be converted: otherwise the client would wait forever
    }
  }

  /** Whether initial events remain. Once none do, releases the request's flow control seats. */
  private static boolean checkInitialEvents(Watch watch) {
    if (!watch.hasInitialEvents()) {
      WatchStart.complete();
    }
    return watch.hasInitialEvents();
  }

  private static ObjectNode bookmark(ServedVersion served, Form form, Bookmark bookmark) {
    var object = PartialObjectMetadata.empty()
        .setKind(served.resource().kind()).setApiVersion(served.resource().version().toString());
    var metadata = object.editMetadata().setResourceVersion(String.valueOf(bookmark.revision()));
    metadata.setNull(ObjectMeta.CREATION_TIMESTAMP_FIELD);
    if (bookmark.endOfState()) {
      metadata.editAnnotations().put("k8s.io/initial-events-end", "true");
    }
    return form == Form.METADATA ? PartialMetadata.of(object.tree()) : object.tree();
  }

  /** A watch from a compacted or a future revision gets the error as an event. */
  private void sendExpired(ApiCall call, EventEncoding form, Refusal refusal) throws InterruptedException {
    var events = open(call, form, () -> { });
    events.write(List.of(form.event("ERROR", StatusJson.of(refusal))));
    events.end();
  }
}
