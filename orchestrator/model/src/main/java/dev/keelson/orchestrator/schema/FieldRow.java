package dev.keelson.orchestrator.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A field's row in {@code kube-schema.tsv}.
 *
 * @param json the name in JSON; {@link #INLINE} for embedded structs
 * @param number the protobuf field number; 0 if there is none
 * @param repeated whether it is a repeated field in protobuf; unreliable for plain slices
 */
record FieldRow(
    String json,
    int number,
    boolean repeated,
    String goType,
    boolean omitEmpty,
    boolean omitZero,
    List<String> markers) {
  static final String INLINE = "<inline>";

  static FieldRow parse(String[] cells) {
    var markers = cells[8].isEmpty() ? List.<String>of() : List.of(cells[8].split(";"));
    // Interned, like the literals that code looks fields up by, so that equal names are one instance.
    return new FieldRow(cells[2].intern(), cells[3].isEmpty() ? 0 : Integer.parseInt(cells[3]), cells[5].equals("rep"),
        cells[6], !cells[7].isEmpty(), cells[7].equals("oz"), markers);
  }

  boolean inline() {
    return json.equals(INLINE);
  }

  boolean hasMarker(String marker) {
    return markers.contains(marker);
  }

  /** Returns the value of the first marker with this name. */
  Optional<String> marker(String name) {
    return markerValues(name).stream().findFirst();
  }

  List<String> markerValues(String name) {
    var values = new ArrayList<String>();
    for (var marker : markers) {
      if (marker.startsWith(name) && marker.startsWith("=", name.length())) {
        values.add(marker.substring(name.length() + 1));
      }
    }
    return values;
  }
}
