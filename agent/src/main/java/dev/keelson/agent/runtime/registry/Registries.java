package dev.keelson.agent.runtime.registry;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a node reaches image registries. Hosts include their port, if it is written.
 *
 * @param mirrors keyed by the registry's name in images, or {@link #ANY}
 * @param logins keyed by the host to connect to
 * @param tls keyed by the host to connect to, or {@link #ANY}
 */
public record Registries(Map<String, List<URI>> mirrors, Map<String, Login> logins, Map<String, Tls> tls) {
  public static final Path DEFAULT_FILE = Path.of("/etc/keelson/registries.yaml");
  public static final Registries NONE = new Registries(Map.of(), Map.of(), Map.of());

  /** Stands for all hosts that have no entry of their own. */
  public static final String ANY = "*";

  /** Images name Docker Hub differently from the host that serves it. */
  static final String HUB_NAME = "docker.io";
  static final String HUB_HOST = "registry-1.docker.io";

  public Registries {
    mirrors = Map.copyOf(mirrors);
    logins = Map.copyOf(logins);
    tls = Map.copyOf(tls);
  }

  /**
   * Either user name and password, or one of the tokens; the rest is empty.
   *
   * @param bearerToken is sent as it is
   * @param identityToken is exchanged for a bearer token
   */
  public record Login(String username, String password, String bearerToken, String identityToken) {
    @Override
    public String toString() {
      return "Login[hidden]";
    }
  }

  /** TLS settings of a host. {@code client} has the files of a certificate and its key, or is empty. */
  public record Tls(Optional<Path> authority, List<Path> client, boolean skipVerify) {}

  /** Reads a file, and checks the files that it names. A {@link UserError} has the file, line and remedy. */
  public static Registries read(Path file) {
    try {
      return RegistriesFile.read(file);
    } catch (IOException invalid) {
      throw new UserError(Causes.of(invalid), invalid);
    }
  }

  /** Returns the host that serves the registry of this name. */
  public static String hostOf(String name) {
    return name.equals(HUB_NAME) ? HUB_HOST : name;
  }

  /** Returns the name that images use for the registry at this host. */
  public static String nameOf(String host) {
    return host.equals(HUB_HOST) ? HUB_NAME : host;
  }

  public List<URI> mirrorsOf(String name) {
    return mirrors.getOrDefault(name, mirrors.getOrDefault(ANY, List.of()));
  }

  public Optional<Tls> tlsOf(String host) {
    return Optional.ofNullable(tls.getOrDefault(host, tls.get(ANY)));
  }
}
