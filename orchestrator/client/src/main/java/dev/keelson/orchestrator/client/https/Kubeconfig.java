package dev.keelson.orchestrator.client.https;

import dev.keelson.base.PemText;
import dev.keelson.base.TextFile;
import dev.keelson.base.Typography;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Keys;
import dev.keelson.orchestrator.types.clientcmd.v1.AuthInfo;
import dev.keelson.orchestrator.types.clientcmd.v1.Cluster;
import dev.keelson.orchestrator.types.clientcmd.v1.Config;
import dev.keelson.orchestrator.types.clientcmd.v1.Context;
import dev.keelson.orchestrator.view.KeyedList;
import dev.keelson.orchestrator.view.View;
import dev.keelson.serving.http.tls.KeyStores;
import dev.keelson.serving.http.tls.KnownAuthorities;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
  private static final String INVALID_TOKEN = "a token must be one line of printable ASCII";

  public Kubeconfig withServer(String url) {
    return new Kubeconfig(url, tls, token);
  }

  /**
   * Reads a file.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static Kubeconfig read(Path file) throws IOException {
    var config = Contents.of(file);
    return read(config, config.user());
  }

  /**
   * Reads the server from the file, but authenticates with the token.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static Kubeconfig read(Path file, String token) throws IOException {
    return read(Contents.of(file), AuthInfo.empty().setToken(token));
  }

  /**
   * Returns the CAs that verify the server; empty if the file names none.
   *
   * @throws IOException that names the file and what is missing in it
   */
  public static List<X509Certificate> authorities(Path file) throws IOException {
    var config = Contents.of(file);
    return config.authorities(config.cluster());
  }

  /** The namespace of the current context, or else {@code default}. */
  public static String namespace(Path file) throws IOException {
    var config = Contents.of(file);
    var namespace = config.context().namespace();
    return namespace.isEmpty() ? "default" : namespace;
  }

  /**
   * Reads the file of a webhook. As in kube-apiserver, its server is a complete URL that may use http, and it needs no
   * user.
   *
   * @throws IOException that names the file and what is wrong in it
   */
  public static Kubeconfig readWebhook(Path file) throws IOException {
    var config = Contents.of(file);
    var cluster = config.cluster();
    var user = config.context().user().isEmpty() ? AuthInfo.ABSENT : config.user();
    var server = cluster.server();
    if (!server.matches("https?://[^\\s/@?#]+([/?]\\S*)?")) {
      throw config.error("server", "the cluster's server must be an https:// or http:// URL without a user name");
    }
    for (var key : List.of(Cluster.INSECURE_SKIP_TLS_VERIFY_FIELD, Cluster.TLS_SERVER_NAME_FIELD,
        Cluster.PROXY_URL_FIELD, AuthInfo.EXEC_FIELD, AuthInfo.AUTH_PROVIDER_FIELD, AuthInfo.USERNAME_FIELD)) {
      var value = (cluster.json().has(key) ? cluster : user).json().path(key);
      if (value.isObject() || !List.of("", "false").contains(value.asText(""))) {
        throw config.error(key, key + " is not supported for webhooks: verify the server with certificate-authority,"
            + " and authenticate with a client certificate or a token");
      }
    }
    return new Kubeconfig(server, tls(config, cluster, user), token(config, user));
  }

  private static Kubeconfig read(Contents config, AuthInfo user) throws IOException {
    var cluster = config.cluster();
    var server = cluster.server().replaceFirst("/$", "");
    if (!server.startsWith("https://") || server.chars().anyMatch(each -> Typography.isBlank((char) each))) {
      throw config.error("server", "the cluster's server must be an https:// URL, not \"" + server + "\"");
    }
    return new Kubeconfig(server, tls(config, cluster, user), token(config, user));
  }

  private static Optional<String> token(Contents config, AuthInfo user) throws IOException {
    var path = user.tokenFile();
    if (path.isEmpty()) {
      var token = Typography.strip(user.token());
      if (!isHeaderValue(token)) {
        throw config.error("token", INVALID_TOKEN);
      }
      return Optional.of(token).filter(given -> !given.isEmpty());
    }
    var file = TextFile.read(config.path().resolveSibling(path));
    var token = Typography.strip(file.text());
    if (token.isEmpty() || !isHeaderValue(token)) {
      throw file.error(file.firstLine(), token.isEmpty() ? "the file is empty" : INVALID_TOKEN);
    }
    return Optional.of(token);
  }

  private static boolean isHeaderValue(String token) {
    return token.chars().allMatch(each -> each >= ' ' && each <= '~');
  }

  private static SSLContext tls(Contents config, Cluster cluster, AuthInfo user) throws IOException {
    var authorities = config.authorities(cluster);
    var chain = config.certificates("client-certificate", user.clientCertificate(), user.clientCertificateDataText());
    try {
      var context = SSLContext.getInstance("TLS");
      var keys = chain.isEmpty() ? new KeyManager[0] : KeyStores.presenting(Keys.parsePrivate(
          config.pem("client-key", user.clientKey(), user.clientKeyDataText()).orElseThrow(() -> config.error(
              "client-certificate(-data)?",
              "a user with a client certificate needs client-key or client-key-data"))), chain);
      context.init(keys, new TrustManager[] {KnownAuthorities.orSystem(authorities)}, null);
      return context;
    } catch (GeneralSecurityException broken) {
      throw new IOException(config.path() + ": " + broken.getMessage(), broken);
    }
  }

  private record Contents(Path path, TextFile source, Config root) {
    static Contents of(Path path) throws IOException {
      var file = SettingsFile.read(path);
      return new Contents(path, file.source(), Config.of(file.object()));
    }

    Context context() throws IOException {
      return named(root.contexts(), root.currentContext(), "current-context", "contexts").context();
    }

    Cluster cluster() throws IOException {
      return named(root.clusters(), context().cluster(), "cluster", "clusters").cluster();
    }

    AuthInfo user() throws IOException {
      return named(root.users(), context().user(), "user", "users").user();
    }

    /** An error names the {@code key} whose value is the name, and the {@code list}. */
    private <T extends View> T named(KeyedList<T> entries, String name, String key, String list) throws IOException {
      return entries.find(name).orElseThrow(() ->
          error(key, name.isEmpty() ? "\"" + key + "\" is not set" : "no entry named \"" + name + "\" in " + list));
    }

    List<X509Certificate> authorities(Cluster cluster) throws IOException {
      return certificates(
          "certificate-authority", cluster.certificateAuthority(), cluster.certificateAuthorityDataText());
    }

    /** Returns an empty list if the setting is absent. */
    List<X509Certificate> certificates(String name, String file, String data) throws IOException {
      var pem = pem(name, file, data);
      return pem.isEmpty() ? List.of() : Certificates.parse(pem.get());
    }

    /** Reads PEM data from the kubeconfig itself or from a file that it refers to. */
    Optional<PemText> pem(String name, String file, String data) throws IOException {
      var key = name + "-data";
      if (data.isEmpty()) {
        return file.isEmpty() ? Optional.empty() : Optional.of(PemText.read(path.resolveSibling(file)));
      }
      try {
        var bytes = Base64.getDecoder().decode(data.replaceAll("\\s", ""));
        return Optional.of(PemText.decode(source.location(line(key)) + ", " + key, bytes));
      } catch (IllegalArgumentException _) {
        throw error(key, key + " is not valid base64");
      }
    }

    IOException error(String key, String cause) {
      return source.error(line(key), cause);
    }

    /** Returns the line that sets the key, or 0 unless there is exactly one such line. */
    private int line(String key) {
      var setting = Pattern.compile("(^|[\\s\"{,])" + key + "\"?:\\s*[^\\s{#]").asPredicate();
      var lines = source.lines();
      var found = IntStream.range(0, lines.size()).filter(i -> setting.test(lines.get(i))).toArray();
      return found.length == 1 ? found[0] + 1 : 0;
    }
  }
}
