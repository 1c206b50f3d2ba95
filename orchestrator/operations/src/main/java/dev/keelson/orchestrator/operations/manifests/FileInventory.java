package dev.keelson.orchestrator.operations.manifests;

import static java.util.stream.Collectors.toMap;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.apply.Inventory;
import dev.keelson.orchestrator.client.apply.ObjectId;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * The inventory of one file on one server. Only that server writes it.
 *
 * @param modified the file's modification time in milliseconds
 * @param applies counts the times that the server has applied objects of the file
 * @param objects maps each object to the digest of its content, or {@link #HELD} or {@link #PRUNING}
 */
record FileInventory(String name, Holder holder, String path, long modified, long applies,
    Map<ObjectId, String> objects) {
  /** The object is not applied any more, but must not be pruned yet. */
  static final String HELD = "held";
  /** The server deletes the object, unless it finds another copy that has it. */
  static final String PRUNING = "pruning";

  /** Where copies disagree about an object, the last in this order applies. */
  static final Comparator<FileInventory> PRECEDENCE =
      Comparator.comparingLong(FileInventory::modified).thenComparing(FileInventory::path)
      .thenComparing(FileInventory::name);

  /**
   * The server that has the file.
   *
   * @param member the id of its member
   * @param token a random ID of its data directory; a restored or reinstalled server gets a new one, even with the same
   *     member id
   */
  record Holder(String server, String member, String token) {}

  static FileInventory empty(Holder holder, String path) {
    var name = "keelson-manifest-" + label(path) + "-" + digest(holder.member() + "/" + holder.token() + "/" + path);
    return new FileInventory(name, holder, path, 0, 0, Map.of());
  }

  static FileInventory of(Inventory inventory) {
    var fields = inventory.fields();
    var holder = new Holder(
        fields.getOrDefault("server", ""), fields.getOrDefault("member", ""), fields.getOrDefault("token", ""));
    return new FileInventory(inventory.name(), holder, fields.getOrDefault("path", ""), number(fields, "modified"),
        number(fields, "applies"), inventory.objects());
  }

  private static long number(Map<String, String> fields, String name) {
    var text = fields.getOrDefault(name, "");
    return text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  Inventory inventory() {
    return new Inventory(name, objects, Map.of("server", holder.server(), "member", holder.member(),
        "token", holder.token(), "path", path, "modified", Long.toString(modified), "applies", Long.toString(applies)));
  }

  FileInventory with(long newModified, Map<ObjectId, String> newObjects) {
    return new FileInventory(name, holder, path, newModified, applies, Map.copyOf(newObjects));
  }

  FileInventory appliedOnceMore() {
    return new FileInventory(name, holder, path, modified, applies + 1, objects);
  }

  /** The objects that the file has, with their digests. */
  Map<ObjectId, String> desired() {
    return objects.entrySet().stream().filter(entry -> isDigest(entry.getValue()))
        .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Returns the object's digest, {@link #HELD} or {@link #PRUNING}; empty if the inventory lacks the object. */
  String digestOrState(ObjectId id) {
    return objects.getOrDefault(id, "");
  }

  boolean keeps(ObjectId id) {
    return objects.containsKey(id) && !digestOrState(id).equals(PRUNING);
  }

  static boolean isDigest(String value) {
    return !value.isEmpty() && !value.equals(HELD) && !value.equals(PRUNING);
  }

  static String digest(String text) {
    return HexFormat.of().formatHex(Sha256.of(text), 0, 8);
  }

  /** Converts a path to text that is valid in an object's name. */
  static String label(String path) {
    var label = path.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    label = label.substring(Math.max(0, label.length() - 60)).replaceAll("^-|-$", "");
    return label.isEmpty() ? "directory" : label;
  }

  @Override
  public String toString() {
    return path + " on " + holder.server();
  }
}
