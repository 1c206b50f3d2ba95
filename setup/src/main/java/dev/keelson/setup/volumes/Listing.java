package dev.keelson.setup.volumes;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.status.TextTable;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code keelson volumes}. The names of the components are those in its JSON. */
public record Listing(List<Row> volumes, List<SetAside> setAside) {
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB", "TiB");

  /** Unknown texts are empty, and an unknown use is -1. */
  record Row(String claim, String volume, String node, long sizeBytes, long usedBytes, String lastBackup,
      String state) {}

  record SetAside(String node, String path) {}

  static Listing read(RestClient client) {
    var holdings = Holdings.read(client, _ -> true);
    return of(client.list(PersistentVolume.TYPE, Selection.ALL), new Catalog(client).all(), holdings);
  }

  static Listing of(List<PersistentVolume> volumes, List<BackupRecord> catalog, Holdings holdings) {
    var rows = new HashMap<String, Row>();
    for (var record : catalog) {
      record.copies().stream().findFirst().ifPresent(last -> rows.put(record.volume(), new Row(
          ClaimBackups.keyOf(record).toString(), record.volume(), "", last.bytes(), -1, last.time(), "Deleted")));
    }
    for (var volume : volumes) {
      var name = volume.name();
      PersistentVolumes.localNode(volume).ifPresent(node -> rows.put(name, new Row(
          PersistentVolumes.claim(volume).toString(), name,
          node, PersistentVolumes.capacity(volume).value(), holdings.used(node, name).orElse(-1L),
          Optional.ofNullable(rows.get(name)).map(Row::lastBackup).orElse(""), state(volume, node, holdings))));
    }
    return new Listing(
        rows.values().stream().sorted(Comparator.comparing(Row::claim).thenComparing(Row::volume)).toList(),
        new TreeMap<>(holdings.inventories()).entrySet().stream()
            .flatMap(each -> each.getValue().setAside().stream().map(path -> new SetAside(each.getKey(), path)))
            .toList());
  }

  private static String state(PersistentVolume volume, String node, Holdings holdings) {
    var transfer = Transfer.running(volume);
    if (transfer.isPresent()) {
      return transfer.get().kind() == Transfer.Kind.MOVE ? "Moving" : "Restoring";
    }
    if (holdings.used(node, volume.name()).isEmpty()) {
      return holdings.isSilent(node) ? "Unreachable" : "Missing";
    }
    return volume.status().phaseText().equals("Released") ? "Released" : "Ready";
  }

  String text() {
    var list = volumes.isEmpty() ? "There are no local volumes."
        : table(List.of("CLAIM", "NODE", "SIZE", "USED", "LAST-BACKUP", "STATE"), volumes.stream().map(row -> List.of(
            row.claim(), row.node(), size(row.sizeBytes()), row.usedBytes() < 0 ? "" : size(row.usedBytes()),
            row.lastBackup().isEmpty() ? "none" : row.lastBackup(), row.state())));
    return setAside.isEmpty() ? list : setAside.stream().map(each -> "Set aside on " + each.node() + ": " + each.path())
        .collect(Collectors.joining("\n", list + "\n\n", ""));
  }

  static String table(List<String> header, Stream<List<String>> body) {
    return TextTable.of(header, body.map(row -> row.stream().map(cell -> cell.isEmpty() ? "-" : cell).toList()))
        .stripTrailing();
  }

  public static String size(long bytes) {
    double amount = bytes / 1024.0;
    int unit = 0;
    for (; amount >= 1024 && unit < UNITS.size() - 1; unit++) {
      amount /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", amount, UNITS.get(unit));
  }
}
