package dev.keelson.agent.runtime.containerd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.Spelling;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * One file with an operator's additions to containerd's configuration.
 *
 * @param settings the result of {@link Toml#parse}, without the version; never changed
 */
record DropIn(Path file, ObjectNode settings) {
  private static final String REGISTRIES = "configure registries in /etc/keelson/registries.yaml";

  /** The keys that the agent depends on or that keep the CRI plugin from loading, each with a remedy. */
  private static final Map<List<String>, String> RESERVED = Map.of(
      List.of("root"), "use --data-dir",
      List.of("state"), "remove it",
      List.of("grpc", "address"), "remove it, or use --runtime-endpoint for a containerd of your own",
      List.of("imports"), "put those files into the same directory",
      Toml.cri("sandbox_image"), "use --pause-image",
      Toml.cri("cni", "conf_dir"), "use --pod-network=none for another pod network",
      Toml.cri("registry", "mirrors"), REGISTRIES);

  /** The options of runc's shim. It ignores others, so a mistyped BinaryName would silently select runc. */
  private static final List<String> RUNC_OPTIONS = List.of("BinaryName", "CriuImagePath", "CriuPath", "CriuWorkPath",
      "IoGid", "IoUid", "NoNewKeyring", "NoPivotRoot", "Root", "ShimCgroup", "SystemdCgroup", "TaskApiAddress",
      "TaskApiVersion");

  /** Checks what can be checked without containerd and the other files. */
  static DropIn read(Path file) throws IOException {
    var text = TextFile.read(file);
    ObjectNode settings;
    try {
      settings = Toml.parse(text.text());
    } catch (JsonProcessingException invalid) {
      int line = invalid.getLocation() == null ? 0 : invalid.getLocation().getLineNr();
      throw text.error(line, "invalid TOML: " + invalid.getOriginalMessage());
    }
    var dropIn = new DropIn(file, settings);
    var version = settings.remove("version");
    if (version != null && (version.intValue() < 2 || version.intValue() > 4)) {
      throw dropIn.error("version " + version + " is not supported; use the format of version 2, 3 or 4");
    }
    removeEmpty(settings);
    dropIn.refuseReserved();
    return dropIn;
  }

  private void refuseReserved() throws IOException {
    if (settings.path("imports").isArray() && settings.path("imports").isEmpty()) {
      settings.remove("imports");
    }
    for (var key : Toml.keys(settings).toList()) {
      for (int length = 1; length <= key.size(); length++) {
        var remedy = RESERVED.get(key.subList(0, length));
        if (remedy != null) {
          throw error(Toml.name(key.subList(0, length)) + " cannot be set in a drop-in; " + remedy);
        }
      }
      if (key.size() > 5 && key.subList(0, 4).equals(Toml.cri("registry", "configs")) && key.get(5).equals("tls")) {
        throw error(Toml.name(key.subList(0, 6)) + " cannot be set in a drop-in; " + REGISTRIES);
      }
    }
    if (Toml.at(settings, Toml.cri("systemd_cgroup")).asBoolean()) {
      throw error("systemd_cgroup cannot be set in a drop-in; the agent chooses the cgroup driver");
    }
    if (settings.path("disabled_plugins").valueStream()
        .anyMatch(name -> name.asText().matches("(.*\\.)?cri(\\..*)?"))) {
      throw error("disabled_plugins disables the CRI plugin, which runs the pods; remove it from the list");
    }
  }

  /** Generated files list unset keys as empty strings, which must not erase the agent's values. */
  private static void removeEmpty(ObjectNode table) {
    table.properties().removeIf(entry -> entry.getValue().isTextual() && entry.getValue().asText().isEmpty());
    table.valueStream().filter(JsonNode::isObject).forEach(child -> removeEmpty((ObjectNode) child));
  }

  /** Refuses unknown options of a handler that uses runc's shim. */
  void checkRuncOptions(String handler) throws IOException {
    for (var option : Toml.at(settings, Toml.cri("containerd", "runtimes", handler, "options")).properties()) {
      if (!RUNC_OPTIONS.contains(option.getKey())) {
        throw error("runtime " + handler + " has the unknown option " + option.getKey()
            + suggestion(option.getKey(), RUNC_OPTIONS));
      }
    }
  }

  static String suggestion(String word, Collection<String> known) {
    return Spelling.nearest(word, known).map(near -> "; did you mean " + near + "?").orElse("; correct or remove it");
  }

  boolean has(List<String> key) {
    return !Toml.at(settings, key).isMissingNode();
  }

  IOException error(String cause) {
    return new IOException(file + ": " + cause);
  }
}
