package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One change as watchers see it. All watchers that see it in the same way share this object and its encoded form.
 * Thread-safe.
 *
 * <p>A deletion contains the last state of the object with the revision of the deletion, or with an earlier one while
 * more events of the same revision follow.
 */
public final class Change implements WatchItem {
  public enum Type {
    ADDED,
    MODIFIED,
    DELETED
  }

  /** Encodes a change for sending. Equivalent renderings must be equal, so that watchers share the result. */
  @FunctionalInterface
  public interface Rendering {
    byte[] render(Change change);
  }

  /** A line of JSON, as watches send it. */
  public static final Rendering JSON_LINE = Change::line;

  /** A linked list of encoded forms, newest first. They are held weakly: an event is kept long after it was sent. */
  private record Rendered(Rendering by, WeakReference<byte[]> bytes, @Nullable Rendered others) {}

  private final Type type;
  private final Entry object;
  private final AtomicReference<@Nullable Rendered> rendered = new AtomicReference<>();

  Change(Type type, Entry object) {
    this.type = type;
    this.object = object;
  }

  public Type type() {
    return type;
  }

  public Entry object() {
    return object;
  }

  /** Returns the revision from which a client resumes after this change. */
  @Override
  public long revision() {
    return object.revision();
  }

  /** Returns the same change for a watcher that has already received everything up to {@code revision} elsewhere. */
  Change notBefore(long revision) {
    return revision() < revision ? new Change(type, object.withRevision(revision)) : this;
  }

  /** Encodes the change, once for all concurrent watchers. The caller must not modify the result. */
  public byte[] encode(Rendering rendering) {
    Rendered others = null;
    for (Rendered known = rendered.get(); known != null; known = known.others()) {
      byte[] bytes = known.bytes().get();
      if (bytes != null && known.by().equals(rendering)) {
        return bytes;
      }
      others = bytes == null ? others : new Rendered(known.by(), known.bytes(), others);
    }
    byte[] encoded = rendering.render(this);
    rendered.set(new Rendered(rendering, new WeakReference<>(encoded), others)); // a race renders twice, nothing else
    return encoded;
  }

  private static byte[] line(Change change) {
    byte[] object = change.object.bytes();
    byte[] head = ("{\"type\":\"" + change.type + "\",\"object\":").getBytes(StandardCharsets.US_ASCII);
    byte[] line = new byte[head.length + object.length + 2];
    System.arraycopy(head, 0, line, 0, head.length);
    System.arraycopy(object, 0, line, head.length, object.length);
    line[line.length - 2] = '}';
    line[line.length - 1] = '\n';
    return line;
  }

  @Override
  public String toString() {
    return type + " " + object;
  }
}
