package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Builds a table whose cells read the view of a kind. Immutable. */
record Columns<T extends ApiObject>(Function<JsonNode, T> view, List<Column<T>> all) {
  /** Starts an empty table. */
  static <T extends ApiObject> Columns<T> of(Function<JsonNode, T> view) {
    return new Columns<>(view, List.of());
  }

  /** Starts with the name of the object, as most tables do. */
  static <T extends ApiObject> Columns<T> named(Function<JsonNode, T> view) {
    return of(view).name(ApiObject::name);
  }

  Columns<T> name(Function<T, String> cell) {
    return add(new Column<>("Name", "string", "name", "", 0, (object, _) -> TextNode.valueOf(cell.apply(object))));
  }

  Columns<T> age() {
    return timed("Age", Cells::ageOf);
  }

  Columns<T> text(String name, Function<T, String> cell) {
    return text(name, "", cell);
  }

  /** Shows {@code fallback} in place of an empty text. */
  Columns<T> text(String name, String fallback, Function<T, String> cell) {
    return timed(name, (object, _) -> Cells.or(cell.apply(object), fallback));
  }

  /** Adds a text column that depends on the current time. */
  Columns<T> timed(String name, BiFunction<T, Instant, String> cell) {
    return add(name, "string", cell.andThen(TextNode::valueOf));
  }

  Columns<T> date(String name, BiFunction<T, Instant, String> cell) {
    return add(name, "date", cell.andThen(TextNode::valueOf));
  }

  Columns<T> number(String name, ToLongFunction<T> cell) {
    return add(name, "integer", (object, _) -> LongNode.valueOf(cell.applyAsLong(object)));
  }

  Columns<T> flag(String name, Predicate<T> cell) {
    return add(name, "boolean", (object, _) -> BooleanNode.valueOf(cell.test(object)));
  }

  /** Adds the names and images of a workload's containers, for wide tables. */
  Columns<T> containers(Function<T, PodTemplateSpec> template) {
    return text("Containers", object -> Cells.joined(template.apply(object).spec().containers(), Container::name))
        .wide()
        .text("Images", object -> Cells.joined(template.apply(object).spec().containers(), Container::image)).wide();
  }

  private Columns<T> add(String name, String type, BiFunction<T, Instant, JsonNode> cell) {
    return add(new Column<>(name, type, "", "", 0, cell));
  }

  Columns<T> add(Column<T> column) {
    return new Columns<>(view, Stream.concat(all.stream(), Stream.of(column)).toList());
  }

  /** Shows the last column only in wide tables. */
  Columns<T> wide() {
    return new Columns<>(view, all.subList(0, all.size() - 1)).add(all.getLast().wide());
  }

  TableConverter table() {
    return new TableConverter(this);
  }

  void addCells(ArrayNode cells, JsonNode object, Instant now) {
    var shown = view.apply(object);
    all.forEach(column -> cells.add(column.cell().apply(shown, now)));
  }
}
