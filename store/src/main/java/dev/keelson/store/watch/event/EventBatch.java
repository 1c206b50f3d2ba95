package dev.keelson.store.watch.event;

import dev.keelson.store.model.Event;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Varint;
import java.util.List;

/**
 * Events of one or more whole revisions, created once and shared by all watchers that want the same events.
 *
 * <p>Its encoded form, a sequence of {@code repeated mvccpb.Event events = 11}, is shared too. Immutable.
 */
public final class EventBatch {
  private static final int TAG_EVENTS = 11 << 3 | 2;
  private static final int TAG_TYPE = 1 << 3;
  private static final int TAG_KV = 2 << 3 | 2;
  private static final int TAG_PREVIOUS = 3 << 3 | 2;

  private final List<Event> events;
  private final byte[] wire;

  private EventBatch(List<Event> events, byte[] wire) {
    this.events = events;
    this.wire = wire;
  }

  /** Encodes at least one event. The events must be ordered by revision. */
  public static EventBatch of(List<Event> events) {
    if (events.isEmpty()) {
      throw new IllegalArgumentException("a batch without events");
    }
    List<Event> held = List.copyOf(events);
    int size = 0;
    for (Event event : held) {
      size += elementSize(event);
    }
    byte[] wire = new byte[size];
    int at = 0;
    for (Event event : held) {
      at = writeElement(wire, at, event);
    }
    return new EventBatch(held, wire);
  }

  public List<Event> events() {
    return events;
  }

  public long firstRevision() {
    return events.getFirst().kv().modRevision();
  }

  public long lastRevision() {
    return events.getLast().kv().modRevision();
  }

  /** Returns the encoded events, each with its tag and length. The array must not be changed. */
  public byte[] wire() {
    return wire;
  }

  /** Returns the end of the event that starts at {@code at} in {@link #wire}, where a fragment can be cut. */
  public int elementEnd(int at) {
    long length = Varint.read(wire, at + 1);
    return at + 1 + Varint.size(length) + (int) length;
  }

  /** Returns the size of an event in {@link #wire}. */
  public static int elementSize(Event event) {
    return nested(bodySize(event));
  }

  private static int bodySize(Event event) {
    int type = typeNumber(event.kind()) == 0 ? 0 : 2;
    int previous = event.previous().isEmpty() ? 0 : nested(event.previous().get().wireSize());
    return type + nested(event.kv().wireSize()) + previous;
  }

  private static int typeNumber(Event.Kind kind) {
    return switch (kind) {
      case PUT -> 0;
      case DELETE -> 1;
    };
  }

  private static int nested(int length) {
    return 1 + Varint.size(length) + length;
  }

  private static int writeElement(byte[] target, int start, Event event) {
    target[start] = TAG_EVENTS;
    int at = Varint.write(target, start + 1, bodySize(event));
    int type = typeNumber(event.kind());
    if (type != 0) { // zeros are left out
      target[at] = TAG_TYPE;
      at = Varint.write(target, at + 1, type);
    }
    at = writeKeyValue(target, at, TAG_KV, event.kv());
    return event.previous().isEmpty() ? at : writeKeyValue(target, at, TAG_PREVIOUS, event.previous().get());
  }

  private static int writeKeyValue(byte[] target, int at, int tag, KeyValue kv) {
    target[at] = (byte) tag;
    return kv.writeTo(target, Varint.write(target, at + 1, kv.wireSize()));
  }
}
