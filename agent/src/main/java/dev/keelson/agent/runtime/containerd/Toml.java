package dev.keelson.agent.runtime.containerd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes containerd's configuration as a tree, with the section names of version 2. */
final class Toml {
  static final String CRI = "io.containerd.grpc.v1.cri";

  private static final TomlMapper MAPPER = new TomlMapper();
  private static final String RUNTIME = "io.containerd.cri.v1.runtime";
  private static final String IMAGES = "io.containerd.cri.v1.images";
  private static final String GRPC_TCP = "io.containerd.server.v1.grpc-tcp";

  /** Keys of version 3's section for images, by where version 2 has them. The others exist only in 2.x. */
  private static final List<String> CONTAINERD_KEYS =
      List.of("snapshotter", "disable_snapshot_annotations", "discard_unpacked_layers");
  private static final List<String> CRI_KEYS = List.of("registry", "image_decryption", "max_concurrent_downloads",
      "image_pull_progress_timeout", "image_pull_with_sync_fs", "stats_collect_period");

  /** The plugins of version 4 for containerd's listeners, with the tables of version 2. A later one wins. */
  private static final List<Map.Entry<String, String>> LISTENERS = List.of(
      Map.entry(GRPC_TCP, "grpc"),
      Map.entry("io.containerd.server.v1.grpc", "grpc"),
      Map.entry("io.containerd.server.v1.ttrpc", "ttrpc"),
      Map.entry("io.containerd.server.v1.debug", "debug"),
      Map.entry("io.containerd.server.v1.metrics", "metrics"),
      Map.entry("io.containerd.metrics.v1.grpc-prometheus", "metrics"));

  private Toml() {}

  /** The two sections into which version 3 splits the CRI plugin are joined again; 2.x splits them when it loads. */
  static ObjectNode parse(String text) throws JsonProcessingException {
    var tree = MAPPER.readValue(text, ObjectNode.class);
    if (tree.path("plugins") instanceof ObjectNode plugins) {
      var cri = MAPPER.createObjectNode();
      if (plugins.path(RUNTIME) instanceof ObjectNode runtime) {
        merge(cri, runtime);
        plugins.remove(RUNTIME);
      }
      if (plugins.path(IMAGES) instanceof ObjectNode images) {
        merge(cri, takeVersion2(images));
      }
      if (!cri.isEmpty()) {
        merge(plugins, MAPPER.createObjectNode().set(CRI, cri));
      }
      merge(tree, takeListeners(plugins));
    }
    return tree;
  }

  /** Removes the whole sections, because containerd ignores a table of version 2 whose plugin has a section. */
  private static ObjectNode takeListeners(ObjectNode plugins) {
    var tables = MAPPER.createObjectNode();
    for (var listener : LISTENERS) {
      if (plugins.path(listener.getKey()) instanceof ObjectNode section) {
        for (var setting : section.properties()) {
          // Version 2 has the same limits for the messages of both gRPC listeners.
          var prefix = listener.getKey().equals(GRPC_TCP) && !setting.getKey().startsWith("max_") ? "tcp_" : "";
          tables.withObjectProperty(listener.getValue()).set(prefix + setting.getKey(), setting.getValue());
        }
        plugins.remove(listener.getKey());
      }
    }
    return tables;
  }

  private static ObjectNode takeVersion2(ObjectNode images) {
    var cri = MAPPER.createObjectNode();
    CRI_KEYS.stream().filter(images::has).forEach(key -> cri.set(key, images.remove(key)));
    CONTAINERD_KEYS.stream().filter(images::has)
        .forEach(key -> cri.withObjectProperty("containerd").set(key, images.remove(key)));
    if (images.path("pinned_images") instanceof ObjectNode pinned && pinned.has("sandbox")) {
      cri.set("sandbox_image", pinned.remove("sandbox"));
    }
    return cri;
  }

  /** Writes one setting on each line. */
  static String text(ObjectNode tree) {
    try {
      return MAPPER.writeValueAsString(tree);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("a tree that was read as TOML can be written as TOML", impossible);
    }
  }

  /** Tables are merged key by key; other values, including arrays, are replaced. */
  static void merge(ObjectNode target, ObjectNode addition) {
    for (var entry : addition.properties()) {
      if (entry.getValue() instanceof ObjectNode table && target.path(entry.getKey()) instanceof ObjectNode existing) {
        merge(existing, table);
      } else {
        target.set(entry.getKey(), entry.getValue().deepCopy());
      }
    }
  }

  /** Returns the paths of all values that are not tables. */
  static Stream<List<String>> keys(JsonNode tree) {
    return !tree.isObject() ? Stream.of(List.of()) : tree.propertyStream().flatMap(entry ->
        keys(entry.getValue()).map(rest -> Stream.concat(Stream.of(entry.getKey()), rest.stream()).toList()));
  }

  static JsonNode at(JsonNode tree, List<String> key) {
    return key.isEmpty() ? tree : at(tree.path(key.getFirst()), key.subList(1, key.size()));
  }

  /** Returns a key below the CRI plugin's section. */
  static List<String> cri(String... key) {
    return Stream.concat(Stream.of("plugins", CRI), Stream.of(key)).toList();
  }

  /** Formats a key for messages, without the CRI plugin's name, which differs between the versions. */
  static String name(List<String> key) {
    return key.stream().skip(key.size() > 2 && key.get(1).equals(CRI) ? 2 : 0)
        .map(part -> part.contains(".") ? ContainerdConfig.quoted(part) : part).collect(Collectors.joining("."));
  }
}
