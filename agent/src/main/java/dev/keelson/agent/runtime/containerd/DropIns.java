package dev.keelson.agent.runtime.containerd;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.OwnedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operator's additions to containerd's configuration. The agent merges them itself, because with {@code imports}
 * containerd 1.x replaces the whole section of a plugin.
 */
public final class DropIns {
  public static final Path DEFAULT_DIRECTORY = Path.of("/etc/keelson/containerd.toml.d");
  public static final DropIns NONE = new DropIns(List.of());

  private static final Logger LOG = LoggerFactory.getLogger(DropIns.class);
  private static final String RUNC_SHIM = "io.containerd.runc.v2";

  private final List<DropIn> files;

  private DropIns(List<DropIn> files) {
    this.files = files;
  }

  /** Reads {@code *.toml} in name order. Only the default directory may be absent. An error names the file. */
  public static DropIns read(Path directory) throws IOException {
    if (directory.equals(DEFAULT_DIRECTORY) && !Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
      return NONE;
    }
    if (!Files.isDirectory(directory)) {
      throw new IOException("--containerd-config-dir: " + directory + " is not a directory; create it or correct the"
          + " path");
    }
    var files = new ArrayList<DropIn>();
    for (var file : OwnedFiles.entries(directory).stream().sorted().toList()) {
      var name = file.getFileName().toString();
      if (name.startsWith(".")) {
        continue; // editors keep their locks and swap files under such names
      }
      if (name.endsWith(".toml")) {
        files.add(DropIn.read(file));
      } else {
        LOG.warn("Ignoring {}: the name of a drop-in for containerd must end in .toml", file);
      }
    }
    return new DropIns(List.copyOf(files));
  }

  public List<Path> paths() {
    return files.stream().map(DropIn::file).toList();
  }

  /** Checks the drop-ins against each other and against the installed containerd. */
  void check(String base, ContainerdConfig config) throws IOException, InterruptedException {
    if (files.isEmpty()) {
      return;
    }
    var dump = ConfigDump.open(Toml.parse(base), config.state());
    for (var file : files) {
      dump.check(file);
    }
    var merged = merged(base);
    checkRuntimes(merged);
    var snapshotter = Toml.cri("containerd", "snapshotter");
    var name = Toml.at(merged, snapshotter).asText();
    if (!name.isEmpty() && !dump.hasSnapshotter(name) && !merged.path("proxy_plugins").has(name)) {
      throw lastFileWith(snapshotter).error("containerd has no snapshotter " + name + "; correct it, or add it to"
          + " proxy_plugins");
    }
    var hosts = Toml.cri("registry", "config_path");
    if (!Toml.at(merged, hosts).asText().equals(config.registries().toString()) && config.hosts().isConfigured()) {
      throw lastFileWith(hosts).error("registry.config_path would disable registries.yaml and --registry-mirror; remove"
          + " either it or them");
    }
  }

  private void checkRuntimes(ObjectNode merged) throws IOException {
    var runtimes = Toml.at(merged, Toml.cri("containerd", "runtimes"));
    for (var runtime : runtimes.properties()) {
      var type = runtime.getValue().path("runtime_type").asText();
      if (type.isEmpty()) {
        throw lastFileWith(Toml.cri("containerd", "runtimes", runtime.getKey())).error("runtime " + runtime.getKey()
            + " has no runtime_type; add one, such as " + ContainerdConfig.quoted(RUNC_SHIM));
      }
      for (var file : type.equals(RUNC_SHIM) ? files : List.<DropIn>of()) {
        file.checkRuncOptions(runtime.getKey());
      }
    }
    var key = Toml.cri("containerd", "default_runtime_name");
    var name = Toml.at(merged, key).asText("runc");
    if (!runtimes.has(name)) {
      throw lastFileWith(key).error("default_runtime_name is " + name + ", but no such runtime is defined; add it under"
          + " containerd.runtimes");
    }
  }

  private DropIn lastFileWith(List<String> key) {
    return files.reversed().stream().filter(file -> file.has(key)).findFirst().orElse(files.getLast());
  }

  /** Returns {@code base} merged with the drop-ins. */
  String applyTo(String base, boolean systemdCgroup) {
    if (files.isEmpty()) {
      return base;
    }
    var merged = merged(base);
    // A handler with another cgroup driver than the agent's could start no pod.
    for (var entry : Toml.at(merged, Toml.cri("containerd", "runtimes")).properties()) {
      if (entry.getValue() instanceof ObjectNode runtime && runtime.path("runtime_type").asText().equals(RUNC_SHIM)) {
        var options = runtime.withObjectProperty("options");
        if (options.path("SystemdCgroup").asBoolean(systemdCgroup) != systemdCgroup) {
          LOG.warn("Overriding SystemdCgroup of runtime {} with {}, to match the agent's cgroup driver",
              entry.getKey(), systemdCgroup);
        }
        options.put("SystemdCgroup", systemdCgroup);
      }
    }
    return Toml.text(merged);
  }

  private ObjectNode merged(String base) {
    try {
      var merged = Toml.parse(base);
      files.forEach(file -> Toml.merge(merged, file.settings()));
      return merged;
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("the agent's own configuration of containerd is not TOML", impossible);
    }
  }
}
