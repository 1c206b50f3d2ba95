package dev.keelson.agent.runtime.registry;

import dev.keelson.agent.runtime.registry.Registries.Login;
import dev.keelson.agent.runtime.registry.Registries.Tls;
import dev.keelson.base.Causes;
import dev.keelson.base.PemText;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.pki.Certificates;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses and validates {@code registries.yaml}. */
final class RegistriesFile {
  private static final Pattern HOST =
      Pattern.compile("(?:[A-Za-z0-9][A-Za-z0-9._-]*|\\[[0-9A-Fa-f:]+])(?::(\\d{1,5}))?");
  private static final int PORT_MAX = 65_535;

  private RegistriesFile() {}

  static Registries read(Path file) throws IOException {
    var root = Setting.read(file);
    root.allowOnly("mirrors", "configs");
    var mirrors = new HashMap<String, List<URI>>();
    var names = new HashSet<String>();
    for (var mirror : root.get("mirrors").members()) {
      mirrors.put(name(mirror, names), endpoints(mirror));
    }
    var logins = new HashMap<String, Login>();
    var tls = new HashMap<String, Tls>();
    names.clear();
    for (var config : root.get("configs").members()) {
      var host = Registries.hostOf(name(config, names));
      config.allowOnly("auth", "tls");
      if (config.get("auth").isPresent()) {
        if (host.equals(Registries.ANY)) {
          throw config.get("auth").error("a login under \"*\" would be sent to every registry; name its registry");
        }
        logins.put(host, login(config.get("auth")));
      }
      if (config.get("tls").isPresent()) {
        tls.put(host, tls(config.get("tls"), file.toAbsolutePath()));
      }
    }
    return new Registries(mirrors, logins, tls);
  }

  private static String name(Setting entry, Set<String> seen) throws IOException {
    var key = entry.key();
    if (Set.of("endpoint", "endpoints", "auth", "tls").contains(key)) {
      throw entry.error("\"" + key + "\" is not a registry; indent it below the name of one");
    }
    if (!key.equals(Registries.ANY) && !isHost(key)) {
      var host = key.replaceFirst("^\\w+://", "").replaceFirst(".*@", "").replaceFirst("/.*", "");
      throw entry.error("a registry is named by its host and optional port, or \"*\" for all others; write it like \""
          + (isHost(host) ? host : "registry.example.com:5000") + "\"");
    }
    var name = key.equals("index.docker.io") ? Registries.HUB_NAME : Registries.nameOf(key);
    if (!seen.add(name)) {
      throw entry.error("\"" + key + "\" is another name for " + name + "; merge the two entries");
    }
    return name;
  }

  private static boolean isHost(String text) {
    var host = HOST.matcher(text);
    return host.matches() && (host.group(1) == null || Integer.parseInt(host.group(1)) <= PORT_MAX);
  }

  private static List<URI> endpoints(Setting mirror) throws IOException {
    if (mirror.get("rewrite").isPresent()) {
      throw mirror.get("rewrite").error("\"rewrite\" is not supported; for a common prefix, give the endpoint a path,"
          + " such as https://mirror.example.com/v2/PREFIX");
    }
    mirror.allowOnly("endpoint");
    var urls = new ArrayList<URI>();
    for (var endpoint : mirror.get("endpoint").items()) {
      urls.add(url(endpoint));
    }
    return urls.stream().distinct().toList();
  }

  private static URI url(Setting endpoint) throws IOException {
    var text = endpoint.text().replaceFirst("/+$", "");
    if (text.contains("@")) {
      throw endpoint.error("an endpoint must not contain a login; put it under configs, HOST, auth");
    }
    var cause = "the endpoint is not an http or https URL; write it like \"https://"
        + (isHost(text) ? text : "mirror.example.com:5000") + "\"";
    try {
      var url = new URI(text);
      if (!text.matches("https?://[^?#]+") || url.getAuthority() == null || !isHost(url.getAuthority())) {
        throw endpoint.error(cause);
      }
      return url;
    } catch (URISyntaxException _) {
      throw endpoint.error(cause);
    }
  }

  private static Login login(Setting auth) throws IOException {
    auth.allowOnly("username", "password", "auth", "token", "identity_token");
    var login = new Login(auth.get("username").text(), auth.get("password").text(), auth.get("token").text().strip(),
        auth.get("identity_token").text().strip());
    var encoded = auth.get("auth").text();
    if (login.username().isEmpty() != login.password().isEmpty()) {
      throw auth.error("a login needs both \"username\" and \"password\"; put values with special characters, such"
          + " as # or !, in quotes");
    }
    if (Stream.of(login.username(), encoded, login.bearerToken(), login.identityToken())
        .filter(part -> !part.isEmpty()).count() != 1) {
      throw auth.error("a login needs exactly one of: username with password, auth, token, identity_token");
    }
    if (!login.bearerToken().matches("\\p{Graph}*")) {
      throw auth.get("token").error("a token must be one word of printable ASCII; leave out \"Bearer\"");
    }
    return encoded.isEmpty() ? login : decoded(auth.get("auth"));
  }

  private static Login decoded(Setting encoded) throws IOException {
    var cause = "\"auth\" must be USER:PASSWORD in base64; or give \"username\" and \"password\" instead";
    try {
      var bytes = Base64.getDecoder().decode(encoded.text().replaceAll("\\s", ""));
      var both = new String(bytes, StandardCharsets.UTF_8).replaceFirst("\n$", "").split(":", 2); // as from echo
      if (both.length < 2 || both[0].isEmpty()) {
        throw encoded.error(cause);
      }
      return new Login(both[0], both[1], "", "");
    } catch (IllegalArgumentException _) {
      throw encoded.error(cause);
    }
  }

  private static Tls tls(Setting tls, Path file) throws IOException {
    tls.allowOnly("ca_file", "cert_file", "key_file", "insecure_skip_verify");
    if (tls.get("cert_file").text().isEmpty() != tls.get("key_file").text().isEmpty()) {
      throw tls.error("a client certificate needs both \"cert_file\" and \"key_file\"");
    }
    var client = Stream.of(pemFile(tls.get("cert_file"), file), pemFile(tls.get("key_file"), file));
    return new Tls(pemFile(tls.get("ca_file"), file), client.flatMap(Optional::stream).toList(),
        tls.get("insecure_skip_verify").isTrue());
  }

  /** A relative path starts at the directory of {@code registries.yaml}. */
  private static Optional<Path> pemFile(Setting setting, Path file) throws IOException {
    if (setting.text().isEmpty()) {
      return Optional.empty();
    }
    var path = file.resolveSibling(setting.text());
    var label = setting.key().equals("key_file") ? "PRIVATE KEY" : "CERTIFICATE";
    try {
      // containerd reads the file itself, and knows no byte order marks and no other encodings.
      var text = new String(TextFile.bytes(path), StandardCharsets.ISO_8859_1);
      if (text.lines().noneMatch(line -> line.matches("-----BEGIN (RSA |EC )?" + label + "-----\\s*"))) {
        throw new IOException(path + " has no line \"-----BEGIN " + label + "-----\"; give an unencrypted PEM file"
            + " in plain ASCII");
      }
      if (label.equals("CERTIFICATE")) {
        var _ = Certificates.parse(PemText.read(path));
      }
    } catch (IOException invalid) {
      throw setting.error(setting.key() + ": " + Causes.of(invalid));
    }
    return Optional.of(path);
  }
}
