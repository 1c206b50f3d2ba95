package dev.keelson.orchestrator.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.request.ResponseFormat.Include;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceColumnDefinition;
import java.time.Instant;
import java.util.List;

/** Converts the objects of one kind to a {@code meta.k8s.io/v1 Table}, or to single rows. Immutable. */
public final class TableConverter {
  /** The default table: name and creation time. */
  public static final TableConverter PLAIN = Columns.named(ApiObject::of)
      .date("Created At", (object, _) -> object.metadata().creationTimestampText()).table();

  private final Columns<?> columns;

  TableConverter(Columns<?> columns) {
    this.columns = columns;
  }

  /** Builds a table from a CRD's {@code additionalPrinterColumns}; without any, it has name and age. */
  public static TableConverter custom(List<CustomResourceColumnDefinition> printerColumns) {
    var columns = Columns.named(ApiObject::of);
    for (var column : printerColumns) {
      columns = columns.add(CustomColumns.of(column));
    }
    return (printerColumns.isEmpty() ? columns.date("Age", Cells::ageOf) : columns).table();
  }

  public ArrayNode columnDefinitions() {
    var definitions = JsonNodeFactory.instance.arrayNode(columns.all().size());
    columns.all().forEach(column -> definitions.add(column.definition()));
    return definitions;
  }

  /** Returns one row, with the fields {@code cells} and {@code object}. */
  public ObjectNode row(JsonNode object, Include include, Instant now) {
    var row = JsonNodeFactory.instance.objectNode();
    columns.addCells(row.putArray("cells"), object, now);
    switch (include) {
      case NONE -> row.putNull("object");
      case METADATA -> row.set("object", PartialMetadata.of(object));
      case OBJECT -> row.set("object", object);
    }
    return row;
  }

  /** Returns a complete Table for a list, a single object or a watch event. {@code metadata} may be missing. */
  public ObjectNode table(JsonNode metadata, Iterable<? extends JsonNode> objects, Include include, Instant now) {
    var table = JsonNodeFactory.instance.objectNode().put("kind", "Table").put("apiVersion", "meta.k8s.io/v1");
    table.set("metadata", metadata.isObject() ? metadata : JsonNodeFactory.instance.objectNode());
    table.set("columnDefinitions", columnDefinitions());
    var rows = table.putArray("rows");
    objects.forEach(object -> rows.add(row(object, include, now)));
    return table;
  }
}
