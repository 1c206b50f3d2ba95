package dev.keelson.agent.runtime.containerd;

import static dev.keelson.agent.runtime.containerd.ContainerdConfig.quoted;

import dev.keelson.agent.runtime.registry.Registries;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the {@code hosts.toml} files that tell containerd, for each registry, which hosts to try and how to trust
 * them. containerd falls back to the registry itself when no mirror has an image.
 *
 * @param mirror a mirror that is tried first for every registry
 */
public record RegistryHosts(Optional<String> mirror, Registries registries) {
  private static final String FILE = "hosts.toml";
  private static final String ALL_OTHERS = "_default";
  /** Files without this line are an administrator's, and stay. */
  private static final String GENERATED_HEADER = "# Written by keelson agent at each start.\n";

  boolean isConfigured() {
    return mirror.isPresent() || !registries.equals(Registries.NONE);
  }

  /** Returns the text of each file, by the name of its directory. */
  Map<String, String> files() {
    var files = new TreeMap<String, String>();
    Stream.of(Stream.of(Registries.ANY), registries.mirrors().keySet().stream(), registries.tls().keySet().stream(),
            registries.logins().keySet().stream())
        .flatMap(hosts -> hosts).map(Registries::nameOf)
        .forEach(name -> files.put(name.equals(Registries.ANY) ? ALL_OTHERS : name, file(name)));
    return files;
  }

  private String file(String name) {
    var own = Registries.hostOf(name);
    var mirrors = new ArrayList<>(registries.mirrorsOf(name));
    var text = new StringBuilder(GENERATED_HEADER);
    // A registry without TLS is written as its own mirror. Another attempt by HTTPS would hide its errors.
    if (!mirrors.isEmpty() && mirrors.getLast().getAuthority().equals(own) && !hasPrefix(mirrors.getLast())) {
      text.append("server = ").append(quoted(mirrors.removeLast())).append('\n');
    }
    text.append(tlsAndAuth(own, "header")).append("[host]\n"); // containerd 1.6 ignores a file without this table
    mirror.ifPresent(url -> text.append(host(url, url.replaceFirst("^https?://", "").replaceFirst("/.*", ""), false)));
    mirrors.stream().filter(url -> !mirror.equals(Optional.of(url.toString())))
        .forEach(url -> text.append(host(url.toString(), url.getAuthority(), hasPrefix(url))));
    return text.toString();
  }

  /** Whether the URL has a custom path. As in k3s, it is used as it is, and so has to contain {@code /v2}. */
  private static boolean hasPrefix(URI url) {
    return !url.getPath().isEmpty() && !url.getPath().endsWith("/v2");
  }

  private String host(String url, String host, boolean overridePath) {
    var table = "host." + quoted(url);
    return "[" + table + "]\n  capabilities = [\"pull\", \"resolve\"]\n"
        + (overridePath ? "  override_path = true\n" : "") + tlsAndAuth(host, table + ".header");
  }

  /** Logins other than bearer tokens are in containerd's main configuration. */
  private String tlsAndAuth(String host, String headerTable) {
    var text = new StringBuilder();
    registries.tlsOf(host).ifPresent(tls -> {
      tls.authority().ifPresent(file -> text.append("  ca = ").append(quoted(file)).append('\n'));
      if (!tls.client().isEmpty()) {
        text.append("  client = [[%s, %s]]\n".formatted(quoted(tls.client().get(0)), quoted(tls.client().get(1))));
      }
      text.append(tls.skipVerify() ? "  skip_verify = true\n" : "");
    });
    var login = registries.logins().get(host);
    if (login != null && !login.bearerToken().isEmpty()) {
      text.append("[%s]\n  Authorization = %s\n".formatted(headerTable, quoted("Bearer " + login.bearerToken())));
    }
    return text.toString();
  }

  /** Replaces the files of an earlier start. */
  void write(Path directory) throws IOException {
    var files = files();
    for (var file : files.entrySet()) {
      AtomicFile.writeSecret(Files.createDirectories(directory.resolve(file.getKey())).resolve(FILE), file.getValue());
    }
    try (var entries = Files.list(directory)) {
      for (var old : entries.filter(entry -> !files.containsKey(entry.getFileName().toString())).toList()) {
        if (TextFile.textIfExists(old.resolve(FILE)).startsWith(GENERATED_HEADER)) {
          Files.delete(old.resolve(FILE));
          // Even an empty directory hides the default one.
          var _ = old.toFile().delete();
        }
      }
    }
  }
}
