package dev.keelson.orchestrator.view;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Trees;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to one struct of a JSON tree. For a field {@code x}, a generated view has:
 *
 * <ul>
 *   <li>{@code x()}: the value. An absent struct is a view in which all is absent, so calls can be chained. An absent
 *       list or map is empty. An absent scalar is an empty optional where Go has a pointer, and otherwise zero.
 *   <li>{@code hasX()}: whether it is there and not null.
 *   <li>{@code setX(value)} and {@code removeX()}. Setting an absent value removes the field. Structs are not copied.
 *   <li>{@code setXIfUnset(value)}: sets a default. A string or enumeration is unset if it is absent or empty. Other
 *       scalars are unset if they are absent, and also if they are zero where Go has no pointer.
 *   <li>{@code editX()}: the struct, list or map, which is created if it is absent.
 *   <li>{@code X_FIELD}: its name, for code that works on any field.
 * </ul>
 *
 * <p>Changes go to the tree. Cached trees are frozen and throw, so change a {@link #copy}.
 */
public abstract class View {
  private final JsonNode json;

  protected View(JsonNode json) {
    this.json = json;
  }

  /** The tree, for code that works on any kind. A missing or null node if the struct is absent. */
  public final JsonNode json() {
    return json;
  }

  /** The tree of a struct that has to be present. */
  public final ObjectNode tree() {
    if (json instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalStateException("this " + getClass().getSimpleName() + " is absent: get it from an edit method");
  }

  public final boolean isPresent() {
    return json.isObject();
  }

  /** Whether the struct is absent or has no fields. */
  public final boolean isEmpty() {
    return json.isEmpty();
  }

  /** Unlike {@link #equals}, this compares numbers by value. */
  public final boolean sameAs(View other) {
    return Trees.same(json, other.json);
  }

  /** Whether both wrap the same tree instance. Views themselves have no identity. */
  public final boolean isSharedWith(View other) {
    return Trees.isShared(json, other.json);
  }

  /** A deep copy that can be changed. The copy of an absent struct is empty and present. */
  public abstract View copy();

  /** Makes a merge patch delete the field. */
  public final void setNull(String field) {
    tree().putNull(field);
  }

  protected final JsonNode copiedTree() {
    return isPresent() ? json.deepCopy() : newTree();
  }

  protected static ObjectNode newTree() {
    return JsonNodeFactory.instance.objectNode();
  }

  protected final <T> Optional<T> readOptional(String field, ValueType<T> type) {
    var value = json.get(field);
    return value == null || value.isNull() ? Optional.empty() : Optional.of(type.read(value));
  }

  protected final OptionalInt readOptionalInt(String field) {
    var value = json.path(field);
    return value.isNumber() ? OptionalInt.of(value.intValue()) : OptionalInt.empty();
  }

  protected final OptionalLong readOptionalLong(String field) {
    var value = json.path(field);
    return value.isNumber() ? OptionalLong.of(value.longValue()) : OptionalLong.empty();
  }

  protected final void write(String field, JsonNode value) {
    if (value.isMissingNode()) {
      tree().remove(field);
    } else {
      tree().set(field, value);
    }
  }

  protected final <T> void writeIfAbsent(String field, ValueType<T> type, T value) {
    if (!json.hasNonNull(field)) {
      write(field, type.write(value));
    }
  }

  protected final <T> void writeIfEmpty(String field, ValueType<T> type, T value) {
    if (isZero(json.path(field))) {
      write(field, type.write(value));
    }
  }

  protected final JsonNode ensureObject(String field) {
    return json.get(field) instanceof ObjectNode object ? object : tree().putObject(field);
  }

  protected final JsonNode ensureArray(String field) {
    return json.get(field) instanceof ArrayNode array ? array : tree().putArray(field);
  }

  protected final void removeZeros(String... fields) {
    for (var field : fields) {
      if (isZero(json.path(field))) {
        tree().remove(field);
      }
    }
  }

  private static boolean isZero(JsonNode value) {
    return value.isTextual() ? value.textValue().isEmpty() : value.isEmpty() && value.asDouble() == 0;
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof View view && json.equals(view.json);
  }

  @Override
  public final int hashCode() {
    return json.hashCode();
  }

  @Override
  public final String toString() {
    return json.toString();
  }
}
