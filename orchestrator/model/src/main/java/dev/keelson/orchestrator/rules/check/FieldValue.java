package dev.keelson.orchestrator.rules.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.Kind;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value in an object with its path, and the list of errors found so far. Reading never fails: absent values are
 * empty, 0 or false. One request's thread uses an instance. The text of the path is only created for an error.
 *
 * <p>The build generates a subclass, called a cursor, for each struct in a built-in kind. It has a method for each
 * field: {@code deployment.spec().replicas().invalid(...)}. A name that this class already uses gets a suffix, as in
 * {@code pathField()}. {@code view()} returns the struct's view. {@code of(value)} gives a value the cursor's type,
 * which also lets structs with common fields share a rule.
 */
public class FieldValue {
  private final @Nullable FieldValue parent;
  /** The name of a field, an index, or a {@link Key}. */
  private final Object step;
  private final JsonNode node;
  private final List<FieldError> errors;
  private final Release release;
  private final boolean legacyRules;

  record Key(String text) {}

  private FieldValue(
      @Nullable FieldValue parent, Object step, JsonNode node, List<FieldError> errors, Release release,
      boolean legacyRules) {
    this.parent = parent;
    this.step = step;
    this.node = node;
    this.errors = errors;
    this.release = release;
    this.legacyRules = legacyRules;
  }

  /** A field, an item or an entry of the parent. */
  protected FieldValue(FieldValue parent, Object step) {
    this(parent, step, parent.child(step), parent.errors, parent.release, parent.legacyRules);
  }

  protected FieldValue(JsonNode node, FieldValue place) {
    this(place.parent, place.step, node, place.errors, place.release, place.legacyRules);
  }

  private JsonNode child(Object next) {
    if (next instanceof String field) {
      return node.path(field);
    }
    return next instanceof Key(var key) ? node.path(key) : node.path((Integer) next);
  }

  public static FieldValue of(JsonNode object, List<FieldError> errors, Release release) {
    return new FieldValue(null, "", object, errors, release, !release.atLeast(Release.V1_33));
  }

  /** Returns the root value for rules that are the same in every release. */
  public static FieldValue of(JsonNode object, List<FieldError> errors) {
    return of(object, errors, Release.LATEST);
  }

  public Release release() {
    return release;
  }

  public boolean enabled(Feature feature) {
    return release.has(feature);
  }

  /** Returns a field by name, for values without a cursor and for names known only at run time. */
  public FieldValue at(String field) {
    return new FieldValue(this, field);
  }

  public FieldValue at(int index) {
    return new FieldValue(this, index);
  }

  public FieldValue key(String key) {
    return new FieldValue(this, new Key(key));
  }

  /** An entry of a map whose path Kubernetes writes like a field's: {@code requests.storage}. */
  public FieldValue dottedKey(String key) {
    return at(key);
  }

  /** Returns a field that is not in the schema here, but under whose path Kubernetes reports errors. */
  public FieldValue pseudoField(String name) {
    return at(name);
  }

  /** Returns the same field of another struct, usually the old one. */
  public FieldValue in(FieldValue struct) {
    return new FieldValue(struct, step);
  }

  /** The name of this field in JSON. */
  public String fieldName() {
    return step.toString();
  }

  protected final ListField<FieldValue> scalars(String field) {
    return new ListField<>(this, field, FieldValue::new);
  }

  /** Returns another value with this path, such as the old value or one built for a check. */
  public FieldValue with(JsonNode value) {
    return new FieldValue(value, this);
  }

  /** The items of a list; none where there is no list. */
  public List<FieldValue> items() {
    var items = new ArrayList<FieldValue>(node.isArray() ? node.size() : 0);
    for (var i = 0; node.isArray() && i < node.size(); i++) {
      items.add(at(i));
    }
    return items;
  }

  /** The keys of a map, sorted. */
  public List<String> keys() {
    var keys = new ArrayList<String>(node.size());
    for (var member : node.properties()) {
      keys.add(member.getKey());
    }
    Collections.sort(keys);
    return keys;
  }

  public Stream<FieldValue> entries() {
    return keys().stream().map(this::key);
  }

  public JsonNode node() {
    return node;
  }

  /** Whether the value exists and is not null. An empty string or list is present. */
  public boolean present() {
    return !node.isMissingNode() && !node.isNull();
  }

  /** Whether the value is absent, or an empty string, list or map. */
  public boolean blank() {
    return !present() || (node.isContainerNode() ? node.isEmpty() : (node.isTextual() && node.textValue().isEmpty()));
  }

  /** Whether the values mean the same. An optional field that is present but empty differs from an absent one. */
  public boolean sameAs(FieldValue other) {
    if (node.equals(other.node)) {
      return true;
    }
    var shape = legacyRules ? Optional.<Shape>empty() : shape();
    if (shape.isEmpty()) {
      return SemanticEquality.same(node, other.node);
    }
    return (present() == other.present() || field().filter(Field::pointer).isEmpty())
        && TypedEquality.same(shape.get(), node, other.node);
  }

  /** Returns empty if the path is neither in metadata nor in the schema of a built-in kind. */
  private Optional<Shape> shape() {
    if (parent == null) {
      return Schema.load().kind(at("apiVersion").text(), at("kind").text()).map(Kind::shape);
    }
    if (parent.parent == null && step.equals("metadata")) {
      return Schema.load().type("meta/v1", "ObjectMeta").map(Shape.class::cast);
    }
    return parent.shape().flatMap(outer -> switch (outer) {
      case StructShape struct -> struct.field(step.toString()).map(Field::shape);
      case ListShape list when step instanceof Integer -> Optional.of(list.items());
      case MapShape map -> Optional.of(map.values());
      default -> Optional.<Shape>empty();
    });
  }

  private Optional<Field> field() {
    return parent != null && parent.shape().orElse(null) instanceof StructShape struct
        ? struct.field(step.toString()) : Optional.empty();
  }

  /** Returns an empty string for an absent or null value. */
  public String text() {
    return node.isNull() ? "" : node.asText();
  }

  public boolean is(String text) {
    return text().equals(text);
  }

  public long number() {
    return node.asLong();
  }

  public boolean flag() {
    return node.asBoolean();
  }

  public int size() {
    return node.size();
  }

  /** The number of errors found so far in the whole object. */
  public int errorCount() {
    return errors.size();
  }

  public void required(String detail) {
    add(() -> FieldError.required(path(), detail));
  }

  public void invalid(String detail) {
    add(() -> FieldError.invalid(path(), shown(), detail));
  }

  public void invalid(Collection<String> details) {
    details.forEach(this::invalid);
  }

  /** Reports an error that shows the given value instead of this one. */
  public void invalid(String value, String detail) {
    add(() -> FieldError.invalid(path(), value, detail));
  }

  public void invalid(JsonNode value, String detail) {
    add(() -> FieldError.invalid(path(), value, detail));
  }

  /** Reports an error without showing the value. */
  public void invalidWithoutValue(String detail) {
    add(() -> FieldError.invalid(path(), detail));
  }

  /** Reports errors about the key of a map entry. */
  public void invalidKey(String key, Collection<String> details) {
    details.forEach(detail -> invalid(key, detail));
  }

  public void forbidden(String detail) {
    add(() -> FieldError.forbidden(path(), detail));
  }

  public void duplicate() {
    add(() -> FieldError.duplicate(path(), shown()));
  }

  public void duplicate(String detail) {
    add(() -> {
      var error = FieldError.duplicate(path(), shown());
      return new FieldError(error.path(), error.reason(), error.body() + ": " + detail);
    });
  }

  public void duplicate(JsonNode value) {
    add(() -> FieldError.duplicate(path(), value));
  }

  public void unsupported(Collection<String> supported) {
    add(() -> FieldError.notSupported(path(), text(), supported));
  }

  /** Reports an unsupported struct, and shows all of it. */
  public void unsupported(JsonNode value, Collection<String> supported) {
    var text = FieldError.notSupported(path(), "", supported).body();
    add(() -> new FieldError(path(), "FieldValueNotSupported", text.replaceFirst("\"\"", "")
        .replaceFirst("Unsupported value: ", "Unsupported value: " + Matcher.quoteReplacement(value.toString()))));
  }

  public void notFound() {
    add(() -> FieldError.notFound(path(), text()));
  }

  public void notFound(String detail) {
    add(() -> {
      var error = FieldError.notFound(path(), text());
      return new FieldError(error.path(), error.reason(), error.body() + ": " + detail);
    });
  }

  public void tooLong(int bytesMax) {
    add(() -> FieldError.tooLong(path(), bytesMax));
  }

  public void tooMany(int itemsMax) {
    add(() -> FieldError.tooMany(path(), size(), itemsMax));
  }

  /** Kubernetes reports some mistakes of the client with this reason. */
  public void internalError(String detail) {
    add(() -> new FieldError(path(), "InternalError", "Internal error: " + detail));
  }

  /** Reports an error that was found elsewhere, under this value's path. */
  public void report(FieldError error) {
    add(() -> new FieldError(path(), error.reason(), error.body()));
  }

  private void add(Supplier<FieldError> error) {
    if (errors.size() < FieldError.REPORTED_MAX) {
      errors.add(withReleaseWording(error.get()));
    }
  }

  /** Restores the wording "qualified name" for releases before 1.35, which replaced it with "label key". */
  private FieldError withReleaseWording(FieldError error) {
    return release.atLeast(Release.V1_35) ? error
        : new FieldError(error.path(), error.reason(), error.body().replace("a valid label key ", "a qualified name "));
  }

  private JsonNode shown() {
    return !node.isMissingNode() ? ValueText.sorted(node, release) : TextNode.valueOf("");
  }

  /**
   * Whether validation accepts and refuses what Keelson 0.0.2 did. This is true when 1.32 is emulated, and after {@link
   * #withLegacyRules}. Every check that 0.0.2 lacked must be skipped then, so that the objects it stored stay valid.
   * Do not use this to choose an error's wording, type, path or order, which always follow Kubernetes.
   */
  public boolean legacyRules() {
    return legacyRules;
  }

  /** Returns the same value with {@link #legacyRules} set. The release's features stay on. */
  public FieldValue withLegacyRules() {
    return new FieldValue(parent, step, node, errors, release, true);
  }

  /** Runs a check without reporting its errors. */
  public boolean passes(Check<FieldValue> check) {
    var found = new ArrayList<FieldError>();
    check.on(new FieldValue(parent, step, node, found, release, legacyRules));
    return found.isEmpty();
  }

  /** Returns this value under another path, for errors that Kubernetes reports under a wrong path. */
  public FieldValue shownAs(FieldValue place) {
    return place.with(node);
  }

  /** A number that is absent is shown as 0. */
  public FieldValue orZero() {
    return present() ? this : with(IntNode.valueOf(0));
  }

  /** Replaces an absent value with null, which is how Go shows a nil map. */
  public FieldValue orEmptyMap() {
    return present() ? this : with(NullNode.getInstance());
  }

  /** Returns the path, such as {@code spec.containers[0].name}. */
  public String path() {
    if (parent == null) {
      return "";
    }
    return parent.path() + switch (step) {
      case Key(var key) -> "[" + key + "]";
      case Integer index -> "[" + index + "]";
      case String name when name.isEmpty() -> "[]";
      default -> (parent.parent == null ? "" : ".") + step;
    };
  }
}
