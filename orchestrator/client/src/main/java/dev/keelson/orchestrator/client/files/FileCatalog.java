package dev.keelson.orchestrator.client.files;

import dev.keelson.base.Sha256;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The ConfigMap that names the shared files. Servers keep the files that it lists, and delete all others. */
public record FileCatalog(ApiClient client) {
  public static final ObjectKey KEY = new ObjectKey("kube-system", "keelson-files");

  private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{64}) ([1-9]\\d{0,14}) (\\d{1,9}) (\\P{Cc}+)");

  /** A named file. Its generation rises whenever the name is written, even with the same content. */
  public record Entry(String name, SharedFile file, int generation) {}

  /** The entries at one resource version, which is empty if there is no ConfigMap. */
  public record Snapshot(String version, List<Entry> entries) {
    /** Skips values that are not entries. */
    static Snapshot of(ConfigMap map) {
      return new Snapshot(map.metadata().resourceVersion(), map.data().values().stream().map(ENTRY::matcher)
          .filter(match -> match.matches()).map(match -> new Entry(match.group(4),
              new SharedFile(match.group(1), Long.parseLong(match.group(2))), Integer.parseInt(match.group(3))))
          .toList());
    }
  }

  public Snapshot snapshot() {
    return Snapshot.of(client.find(ConfigMap.TYPE, KEY).orElse(ConfigMap.ABSENT));
  }

  public Map<String, SharedFile> read() {
    var files = new TreeMap<String, SharedFile>();
    snapshot().entries().forEach(entry -> files.put(entry.name(), entry.file()));
    return files;
  }

  /** Adds or replaces entries in one write. The files must have been uploaded. */
  public void put(Map<String, SharedFile> byName) {
    int generation = snapshot().entries().stream().mapToInt(Entry::generation).max().orElse(0) + 1;
    var map = ConfigMap.empty();
    map.editMetadata().setName(KEY.name());
    byName.forEach((name, file) ->
        map.editData().put(key(name), file.sha256() + " " + file.size() + " " + generation + " " + name));
    if (!client.createIfAbsent(ConfigMap.TYPE, KEY.namespace(), map)) {
      client.sendPatch(ConfigMap.TYPE, KEY, Patch.merge(map));
    }
  }

  /** Removes entries, ignoring unknown names. */
  public void remove(Collection<String> names) {
    var patch = ConfigMap.empty();
    names.forEach(name -> patch.editData().putNull(key(name)));
    if (read().keySet().stream().anyMatch(names::contains)) {
      client.sendPatch(ConfigMap.TYPE, KEY, Patch.merge(patch));
    }
  }

  /** Hashes the name, because ConfigMap keys cannot contain slashes or colons. */
  private static String key(String name) {
    return Sha256.hex(name).substring(0, 32);
  }
}
