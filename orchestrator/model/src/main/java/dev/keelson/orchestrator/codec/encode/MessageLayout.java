package dev.keelson.orchestrator.codec.encode;

import dev.keelson.orchestrator.schema.Member;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The protobuf message of a struct: its fields by number, which is the order in which Go writes them. Fields that are
 * not pointers in Go are written even if they are not set.
 */
final class MessageLayout {
  private static final byte[] NO_BYTES = {};

  /** Bounded, because only built-in types have protobuf. */
  private static final Map<StructShape, MessageLayout> CACHE = new ConcurrentHashMap<>();

  sealed interface Part {}

  /** A field, by its index in the struct, with the bytes to write if it is unset. */
  record Slot(int position, Absent absent) implements Part {}

  /** An embedded struct, whose fields are the outer one's in JSON. */
  record Inner(int number, List<Part> parts) implements Part {}

  /** The encoding of an unset field. The bytes must not be modified. */
  static final class Absent {
    private final byte[] bytes;

    Absent(byte[] bytes) {
      this.bytes = bytes;
    }

    byte[] bytes() {
      return bytes;
    }
  }

  private final StructShape shape;
  private final Member.@Nullable Plain[] fields;
  private final List<Part> parts;

  private MessageLayout(StructShape shape) {
    this.shape = shape;
    this.fields = new Member.Plain[shape.fields().size()];
    this.parts = parts(shape, shape, fields);
  }

  static MessageLayout of(StructShape shape) {
    var known = CACHE.get(shape);
    if (known == null) {
      known = new MessageLayout(shape); // recurses, so computeIfAbsent cannot be used
      CACHE.put(shape, known);
    }
    return known;
  }

  StructShape shape() {
    return shape;
  }

  /** Returns the parts in wire order. */
  List<Part> parts() {
    return parts;
  }

  /** How many fields the struct has in JSON. */
  int size() {
    return fields.length;
  }

  /** Returns the field at that position; null if the message has none. */
  Member.@Nullable Plain field(int position) {
    return position < 0 ? null : fields[position];
  }

  /** @param inner the outer struct, or one that is embedded in it */
  private static List<Part> parts(StructShape inner, StructShape outer, Member.@Nullable Plain[] fields) {
    var parts = new ArrayList<Part>();
    inner.members().stream().sorted(Comparator.comparingInt(Member::number)).forEach(member -> parts.add(
        switch (member) {
          case Member.Embedded(int number, StructShape embedded) -> new Inner(number, parts(embedded, outer, fields));
          case Member.Plain plain -> {
            var position = outer.position(plain.field().name());
            fields[position] = plain;
            yield new Slot(position, new Absent(plain.pointer() ? NO_BYTES : ProtoZeros.of(plain)));
          }
        }));
    return List.copyOf(parts);
  }
}
