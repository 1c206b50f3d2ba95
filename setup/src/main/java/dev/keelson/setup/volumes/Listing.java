package dev.keelson.setup.volumes;

import static java.util.Objects.requireNonNullElse;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.restore.volume.ClaimBackups;
import dev.keelson.orchestrator.operations.restore.volume.NodeInventories;
import dev.keelson.orchestrator.operations.restore.volume.PlacedCopy;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.NodeCopy;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.status.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code keelson volumes}. The names of the components are those in its JSON. */
record Listing(List<Row> volumes, List<SetAside> setAside, List<OtherCopy> otherCopies,
    List<String> silentNodes) {
  /** Unknown texts are empty, and an unknown use is -1. */
  record Row(String claim, String volume, String node, long sizeBytes, long usedBytes, String lastBackup,
      String state, List<Copy> copies) {}

  /** A copy of a replicated volume. */
  record Copy(String node, String state, String problem) {}

  record SetAside(String node, String path) {}

  /** Data that no pod uses. Its claim is empty if neither the store nor the catalog knows its volume. */
  record OtherCopy(String claim, String volume, String node, String path, long usedBytes, String state) {}

  static Listing read(RestClient client) {
    var inventories = NodeInventories.read(client);
    return of(client.list(PersistentVolume.TYPE, Selection.ALL), new Catalog(client).all(), inventories);
  }

  static Listing of(List<PersistentVolume> volumes, List<BackupRecord> catalog, NodeInventories inventories) {
    var rows = new HashMap<String, Row>();
    for (var record : catalog) {
      record.copies().stream().findFirst().ifPresent(last -> rows.put(record.volume(), new Row(
          ClaimBackups.keyOf(record).toString(), record.volume(), "", last.bytes(), -1, last.time(), "Deleted",
          List.of())));
    }
    for (var volume : volumes) {
      var name = volume.name();
      PersistentVolumes.localNode(volume).ifPresent(node -> rows.put(name, new Row(
          PersistentVolumes.claim(volume).toString(), name,
          node, PersistentVolumes.capacity(volume).value(), inventories.usedBytes(node, name).orElse(-1L),
          Optional.ofNullable(rows.get(name)).map(Row::lastBackup).orElse(""), state(volume, node, inventories),
          copies(volume, inventories))));
    }
    return new Listing(
        rows.values().stream().sorted(Comparator.comparing(Row::claim).thenComparing(Row::volume)).toList(),
        new TreeMap<>(inventories.inventories()).entrySet().stream()
            .flatMap(each -> each.getValue().setAside().stream().map(path -> new SetAside(each.getKey(), path)))
            .toList(),
        inventories.copies().stream().flatMap(each -> other(each, Optional.ofNullable(rows.get(each.copy().volume()))))
            .sorted(Comparator.comparing(OtherCopy::claim)).toList(),
        Stream.concat(inventories.down().stream(), inventories.failures().keySet().stream()).sorted().toList());
  }

  private static Stream<OtherCopy> other(PlacedCopy placed, Optional<Row> row) {
    var copy = placed.copy();
    if (copy.role() == NodeCopy.Role.LIVE && row.filter(own -> own.node().equals(placed.node())
        || own.copies().stream().anyMatch(each -> each.node().equals(placed.node()))).isPresent()) {
      return Stream.of();
    }
    return Stream.of(new OtherCopy(row.map(Row::claim).orElse(""), copy.volume(), placed.node(), copy.path(),
        copy.bytes(), switch (copy.role()) {
          case LIVE -> "Unused";
          case SEALED -> "Sealed";
          case INCOMING -> "Incoming";
          case SET_ASIDE -> "SetAside";
        }));
  }

  private static List<Copy> copies(PersistentVolume volume, NodeInventories inventories) {
    var replicas = Replicas.of(volume).orElse(Replicas.NONE);
    return Stream.concat(
        replicas.copies().stream()
            .map(copy -> new Copy(copy.node(), replicas.state(copy, volume), problem(copy, inventories))),
        replicas.retired().stream().map(copy -> new Copy(copy.node(), "Retired", ""))).toList();
  }

  private static String problem(Replica copy, NodeInventories inventories) {
    if (inventories.down().contains(copy.node())) {
      return "the node is not Ready";
    }
    return inventories.isUnresponsive(copy.node()) ? "the agent does not respond" : copy.status().problem();
  }

  private static String state(PersistentVolume volume, String node, NodeInventories inventories) {
    var transfer = Transfer.running(volume);
    if (transfer.isPresent()) {
      return transfer.get().isMove() ? "Moving" : "Restoring";
    }
    var holders = PersistentVolumes.localNodes(volume);
    long working = holders.stream().filter(each -> inventories.usedBytes(each, volume.name()).isPresent()).count();
    if (ReplicatedStorage.isReplicated(volume) && working == 1 && volume.status().phaseText().equals("Bound")) {
      return "Degraded";
    }
    if (working == 0) {
      return inventories.isUnresponsive(node) ? "Unreachable" : "Missing";
    }
    return volume.status().phaseText().equals("Released") ? "Released" : "Ready";
  }

  String text() {
    var parts = new ArrayList<String>();
    parts.add(volumes.isEmpty() ? "There are no local volumes."
        : table(List.of("CLAIM", "NODE", "SIZE", "USED", "LAST-BACKUP", "STATE"), volumes.stream().map(row -> List.of(
            row.claim(), row.node(), size(row.sizeBytes()), size(row.usedBytes()),
            row.lastBackup().isEmpty() ? "none" : row.lastBackup(), row.state()))));
    if (volumes.stream().anyMatch(row -> !row.copies().isEmpty())) {
      parts.add("Replicated copies:\n" + table(List.of("CLAIM", "NODE", "STATE", "PROBLEM"), volumes.stream().flatMap(
          row -> row.copies().stream().map(copy -> List.of(row.claim(), copy.node(), copy.state(), copy.problem())))));
    }
    if (!otherCopies.isEmpty()) {
      parts.add("Other copies:\n" + table(List.of("CLAIM", "NODE", "USED", "STATE", "PATH"), otherCopies.stream()
          .map(copy -> List.of(copy.claim(), copy.node(), size(copy.usedBytes()), copy.state(), copy.path()))));
    }
    if (!setAside.isEmpty()) { // for scripts, which read these lines since 0.2.0
      parts.add(setAside.stream().map(each -> "Set aside on " + each.node() + ": " + each.path())
          .collect(Collectors.joining("\n")));
    }
    if (!silentNodes.isEmpty() && !volumes.isEmpty()) {
      parts.add("Nodes that did not respond may have more copies: " + String.join(", ", silentNodes));
    }
    return String.join("\n\n", parts);
  }

  /** The output of {@code keelson volumes backups}. */
  static String text(ClaimBackups backups) {
    return table(List.of("TIME", "SNAPSHOT", "NODE", "REPOSITORY", "CLAIM", "USED", "STATE"),
        backups.records().stream().flatMap(record -> record.copies().stream().map(copy -> List.of(copy.time(),
            copy.snapshot(), copy.node(), copy.base() + "/" + record.volume(),
            backups.isCurrent(record) ? "current" : "deleted", size(requireNonNullElse(copy.usedBytes(), -1L)),
            record.isLost(copy) ? "Lost" : "Saved"))));
  }

  private static String table(List<String> header, Stream<List<String>> body) {
    return TextTable.of(header, body.map(row -> row.stream().map(cell -> cell.isEmpty() ? "-" : cell).toList()))
        .stripTrailing();
  }

  private static String size(long bytes) {
    return bytes < 0 ? "" : PlacedCopy.formatSize(bytes);
  }
}
