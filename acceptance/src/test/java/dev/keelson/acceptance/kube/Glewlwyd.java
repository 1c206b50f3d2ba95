package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Debian's OpenID Connect provider on loopback, with the client kubernetes and the user ada@example.com. */
final class Glewlwyd implements AutoCloseable {
  /** Where scripts/tests.sh unpacks the package. */
  static final Path ROOT = Path.of("../target/glewlwyd").toAbsolutePath().normalize();

  /** The package's user admin has the password "password"; the client gets the same. */
  private static final String ACCOUNTS = """
      UPDATE g_user SET gu_email = 'ada@example.com';
      INSERT INTO g_user_scope (gus_name) VALUES ('openid');
      INSERT INTO g_user_scope_user (gu_id, gus_id) SELECT 1, gus_id FROM g_user_scope WHERE gus_name = 'openid';
      INSERT INTO g_client (gc_client_id, gc_confidential, gc_password)
        SELECT 'kubernetes', 1, guw_password FROM g_user_password;
      INSERT INTO g_client_property (gc_id, gcp_name, gcp_value)
        VALUES (1, 'authorization_type', 'password'), (1, 'token_endpoint_auth_method', 'client_secret_basic');
      """;
  private static final String PLUGIN = """
      DELETE FROM g_plugin_module_instance;
      INSERT INTO g_plugin_module_instance (gpmi_module, gpmi_name, gpmi_parameters) VALUES ('oidc', 'oidc', json_set(
        '{"jwt-type": "rsa", "jwt-key-size": "256", "jwks-show": true, "email-claim": "mandatory",
          "allow-non-oidc": true, "auth-type-password-enabled": true, "auth-type-code-enabled": true,
          "auth-type-refresh-enabled": true, "auth-type-id-token-enabled": true, "auth-type-token-enabled": false,
          "auth-type-none-enabled": false, "auth-type-client-enabled": false, "access-token-duration": 3600,
          "refresh-token-duration": 3600, "code-duration": 600}',
        '$.iss', 'URL', '$.key', CAST(readfile('sign.key') AS TEXT), '$.cert', CAST(readfile('sign.pub') AS TEXT)));
      """;

  private final Path home;
  private final int port = Ports.free();
  private Optional<ServerProcess> process = Optional.empty();

  Glewlwyd(Path home) throws IOException {
    this.home = home;
    var _ = TestAuthority.create(home, "idp-ca").sign("idp", "/CN=idp", "subjectAltName=IP:127.0.0.1");
    Files.createDirectory(home.resolve("none"));
    Files.writeString(home.resolve("glewlwyd.conf"), """
        port=PORT
        bind_address="127.0.0.1"
        external_url="https://127.0.0.1:PORT"
        api_prefix="api"
        login_url="login.html"
        log_mode="console"
        user_module_path="MODULES/user"
        client_module_path="MODULES/client"
        plugin_module_path="MODULES/plugin"
        user_middleware_module_path="none"
        user_auth_scheme_module_path="none"
        use_secure_connection=true
        secure_connection_key_file="idp.key"
        secure_connection_pem_file="idp.crt"
        database={type="sqlite3"; path="db"};
        """.replace("PORT", "" + port).replace("MODULES", ROOT + "/usr/lib/glewlwyd"));
    sql(Files.readString(ROOT.resolve("usr/share/dbconfig-common/data/glewlwyd/install/sqlite3")) + "\n" + ACCOUNTS);
  }

  String issuer() {
    return "https://127.0.0.1:" + port + "/api/oidc";
  }

  Path authority() {
    return home.resolve("idp-ca.crt");
  }

  /** Starts or restarts the provider with a new signing key, and returns an ID token. */
  String startWithNewKey() {
    stop();
    run("", "bash", "-c", "openssl genrsa -out sign.key 2048 && openssl rsa -in sign.key -pubout -out sign.pub");
    sql(PLUGIN.replace("URL", issuer()));
    var started =
        ServerProcess.start(List.of(ROOT + "/usr/bin/glewlwyd", "--config-file=glewlwyd.conf"), Map.of(), home);
    process = Optional.of(started);
    Await.until("glewlwyd issues a token", Duration.ofMinutes(2), started::tail, () -> !login().isEmpty());
    return login();
  }

  String login() {
    return run("", "curl", "-sSf", "--cacert", "idp-ca.crt", "-u", "kubernetes:password", issuer() + "/token", "-d",
        "grant_type=password&username=admin&password=password&scope=openid")
        .replaceFirst("(?s).*\"id_token\":\"([^\"]+)\".*", "$1");
  }

  private void sql(String statements) {
    run("PRAGMA synchronous=OFF;\n" + statements, "sqlite3", "-bail", "db");
  }

  private String run(String input, String... words) {
    var done = Command.run(List.of(words), Map.of(), home, input);
    assertEquals(0, done.exit(), done.output());
    return done.output();
  }

  void stop() {
    process.ifPresent(ServerProcess::kill);
    process = Optional.empty();
  }

  @Override
  public void close() {
    stop();
  }
}
