package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.convert.Conversion;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.value.Trees;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of events, whose fields have different names in the two API groups. */
public final class EventColumns {
  public static final TableConverter EVENT = Columns.of(EventColumns::asCore)
      .timed("Last Seen", (event, now) -> Cells.age(lastSeen(event), now))
      .text("Type", Event::type)
      .text("Reason", Event::reason)
      .text("Object", event -> kindAndName(event.involvedObject()))
      .text("Subobject", event -> event.involvedObject().fieldPath()).wide()
      .text("Source", EventColumns::source).wide()
      .text("Message", event -> event.message().strip())
      .timed("First Seen", (event, now) -> Cells.age(firstSeen(event), now)).wide()
      .number("Count", event -> event.series().count() > 0 ? event.series().count() : Math.max(event.count(), 1)).wide()
      .name(Event::name).wide().table();

  private EventColumns() {}

  /** The conversion leaves an event of the core group as it is. */
  private static Event asCore(JsonNode event) {
    return Event.of(Conversion.EVENT.toStored().apply(Trees.shallowCopy(event)));
  }

  private static String lastSeen(Event event) {
    return Cells.or(event.series().lastObservedTimeText(), Cells.or(event.lastTimestampText(), firstSeen(event)));
  }

  private static String firstSeen(Event event) {
    return Cells.or(event.firstTimestampText(), event.eventTimeText());
  }

  private static String kindAndName(ObjectReference object) {
    var kind = object.kind().toLowerCase(Locale.ROOT);
    return object.name().isEmpty() ? kind : kind + "/" + object.name();
  }

  private static String source(Event event) {
    var component = Cells.or(event.source().component(), event.reportingComponent());
    var host = Cells.or(event.source().host(), event.reportingInstance());
    return Stream.of(component, host).filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}
