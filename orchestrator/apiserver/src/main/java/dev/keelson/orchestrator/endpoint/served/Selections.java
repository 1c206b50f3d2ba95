package dev.keelson.orchestrator.endpoint.served;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.cache.entry.IndexedValue;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.kind.BuiltInKind;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.status.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Converts the namespace and selectors of a request to a selection of objects. */
public final class Selections {
  private static final String NAME = IndexedValue.NAME;
  private static final String NODE_NAME = "spec.nodeName";
  private static final String NAMESPACE = "metadata.namespace";

  private Selections() {}

  public static FieldReader fields(Resource resource) {
    var selectable = selectable(resource);
    var names = selectable.names().stream().filter(name -> !name.equals(NAME) && !name.equals(NAMESPACE)).toList();
    return names.isEmpty() ? FieldReader.NONE : object -> {
      var values = new HashMap<String, String>();
      names.forEach(name -> values.put(name, selectable.value(name, object)));
      return values;
    };
  }

  private static SelectableFields selectable(Resource resource) {
    return resource.custom().map(custom -> SelectableFields.custom(custom.selectableFields()))
        .orElseGet(() -> BuiltInKind.of(resource).fields());
  }

  public static Selection of(ApiCall call, ServedVersion served) {
    var target = call.target();
    var labels = LabelSelector.parse(call.query().text("labelSelector"));
    var fields = withNameTerm(FieldSelector.parse(call.query().text("fieldSelector")), target.name());
    selectable(served.resource()).check(fields);
    var prefix = StoredObjects.prefix(served.stored());
    var scope = served.resource().namespaced() && !target.namespace().isEmpty()
        ? prefix + target.namespace() + "/" : prefix;
    if (labels.isEverything() && fields.isEverything()) {
      return Selection.all(scope);
    }
    var selection = Selection.of(scope, accepts(served, labels, fields));
    return required(served, fields).map(selection::requiring).orElse(selection);
  }

  /** Returns the name or node name to look up in an index. Nodes select by these, in thousands of watches. */
  private static Optional<IndexedValue> required(ServedVersion served, FieldSelector fields) {
    return fields.terms().stream()
        .filter(term -> term.equal()
            && (term.field().equals(NAME) || (term.field().equals(NODE_NAME) && !served.isConverted())))
        .map(term -> new IndexedValue(term.field(), term.value())).findFirst();
  }

  /** Adds the name from the path as a selector term, for the deprecated watch of a single object. */
  private static FieldSelector withNameTerm(FieldSelector fields, String name) {
    if (name.isEmpty()) {
      return fields;
    }
    var terms = new ArrayList<>(fields.terms());
    terms.add(new FieldSelector.Term(NAME, true, name));
    return new FieldSelector(List.copyOf(terms));
  }

  /**
   * Returns the filter for objects. The cache calls it for all watchers in turn, so it avoids conversion webhooks: it
   * only converts for a field selector in another version than the cached one.
   */
  static Predicate<Entry> accepts(ServedVersion served, LabelSelector labels, FieldSelector fields) {
    boolean byKey = fields.terms().stream().map(FieldSelector.Term::field)
        .allMatch(field -> field.equals(NAME) || field.equals(NAMESPACE));
    if (byKey || !served.isConverted()) {
      return entry -> labels.matches(entry.labels())
          && fields.matches(field -> value(served, entry, entry.fields(), field));
    }
    var reader = fields(served.resource());
    return entry -> labels.matches(entry.labels()) && matches(served, fields, reader, entry);
  }

  /** An object whose conversion fails counts as matching: sending it fails too, which ends the watch. */
  private static boolean matches(ServedVersion served, FieldSelector fields, FieldReader reader, Entry entry) {
    try {
      var values = served.versions().selectable(entry, reader);
      return fields.matches(field -> value(served, entry, values, field));
    } catch (Refusal unconverted) {
      return true;
    }
  }

  private static String value(ServedVersion served, Entry entry, Map<String, String> values, String field) {
    return switch (field) {
      case NAME -> entry.name();
      case NAMESPACE -> namespace(served, entry);
      default -> values.getOrDefault(field, "");
    };
  }

  private static String namespace(ServedVersion served, Entry entry) {
    if (!served.stored().namespaced()) {
      return "";
    }
    var key = entry.key();
    return key.substring(StoredObjects.prefix(served.stored()).length(), key.lastIndexOf('/'));
  }
}
