package dev.keelson.orchestrator.client.https;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.api.http.tls.KeyStores;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Keys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The server and credentials of the current context of a kubeconfig file.
 *
 * @param server URL without a slash at its end
 * @param token a bearer token, for users that have no certificate
 */
public record Kubeconfig(String server, SSLContext tls, Optional<String> token) {

  /**
   * Reads a file.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static Kubeconfig read(Path file) throws IOException {
    var config = tree(file);
    var context = context(file, config);
    return read(file, config, context, named(config, "users", context.path("user").asText(""), file).path("user"));
  }

  /**
   * Reads the address of the server, for another user than the file's.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static Kubeconfig read(Path file, String token) throws IOException {
    var config = tree(file);
    return read(file, config, context(file, config), JsonNodeFactory.instance.objectNode().put("token", token));
  }

  /**
   * By which the server is known; empty if the file does not say it.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static List<X509Certificate> authorities(Path file) throws IOException {
    var config = tree(file);
    var cluster = named(config, "clusters", context(file, config).path("cluster").asText(""), file).path("cluster");
    return Certificates.parse(material(file, cluster, "certificate-authority"), file.toString());
  }

  private static JsonNode context(Path file, JsonNode config) throws IOException {
    return named(config, "contexts", config.path("current-context").asText(""), file).path("context");
  }

  private static Kubeconfig read(Path file, JsonNode config, JsonNode context, JsonNode user) throws IOException {
    var cluster = named(config, "clusters", context.path("cluster").asText(""), file).path("cluster");
    var server = cluster.path("server").asText("").replaceFirst("/$", "");
    if (!server.startsWith("https://")) {
      throw new IOException(file + ": the cluster's server must be an https:// URL, not \"" + server + "\"");
    }
    return new Kubeconfig(server, tls(file, cluster, user), token(file, user));
  }

  private static JsonNode tree(Path file) throws IOException {
    try {
      return new YAMLMapper().readTree(Files.readString(file));
    } catch (JsonProcessingException garbled) {
      throw new IOException(file + " is no kubeconfig: " + garbled.getOriginalMessage(), garbled);
    }
  }

  private static JsonNode named(JsonNode config, String list, String name, Path file) throws IOException {
    for (var each : config.path(list)) {
      if (each.path("name").asText("").equals(name)) {
        return each;
      }
    }
    throw new IOException(file + ": nothing of the name \"" + name + "\" in " + list);
  }

  private static Optional<String> token(Path file, JsonNode user) throws IOException {
    if (user.hasNonNull("tokenFile")) {
      return Optional.of(Files.readString(beside(file, user.path("tokenFile").asText())).strip());
    }
    return Optional.ofNullable(user.path("token").textValue());
  }

  private static SSLContext tls(Path file, JsonNode cluster, JsonNode user) throws IOException {
    var authorities = Certificates.parse(material(file, cluster, "certificate-authority"), file.toString());
    var chain = Certificates.parse(material(file, user, "client-certificate"), file.toString());
    try {
      var context = SSLContext.getInstance("TLS");
      var trust = authorities.isEmpty() ? KeyStores.trustingDefaults() : KeyStores.trusting(authorities);
      var keys = chain.isEmpty() ? new KeyManager[0]
          : KeyStores.presenting(Keys.parsePrivate(material(file, user, "client-key"), file.toString()), chain);
      context.init(keys, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException broken) {
      throw new IOException(file + ": " + broken.getMessage(), broken);
    }
  }

  /** PEM text from the file itself or from a file that it refers to; empty if there is none. */
  private static String material(Path file, JsonNode part, String name) throws IOException {
    var data = part.path(name + "-data").asText("");
    if (!data.isEmpty()) {
      return new String(Base64.getDecoder().decode(data), StandardCharsets.US_ASCII);
    }
    var other = part.path(name).asText("");
    return other.isEmpty() ? "" : Files.readString(beside(file, other));
  }

  private static Path beside(Path file, String other) {
    return file.resolveSibling(other);
  }
}
