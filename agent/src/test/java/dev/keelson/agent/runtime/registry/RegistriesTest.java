package dev.keelson.agent.runtime.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.runtime.registry.Registries.Login;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegistriesTest {
  private static final String SAMPLE = """
      mirrors:
        docker.io:
          endpoint:
            - https://m.test:5000/
        quay.io:
        "*":
          endpoint: ["http://10.0.0.1"]
      configs:
        m.test:5000:
          auth: &login
            username: ann
            password: "no"
          tls:
            ca_file: ca.pem
        other.test:
          auth: *login
        digits.test:
          auth: {username: yes, password: 0123}
        index.docker.io:
          auth:
            auth: Ym9iOmE6Yg==
      """;

  @TempDir
  private Path directory;

  private Registries read(byte[] content) throws IOException {
    return Registries.read(Files.write(directory.resolve("registries.yaml"), content));
  }

  @Test
  void the_format_of_k3s_is_read_also_as_windows_saves_it() throws IOException {
    var identity = NodeCredentials.selfSigned(new Issuer(InstantSource.system(), new SecureRandom()), "m",
        new ServingNames(List.of("m.test"), List.of()), Duration.ofDays(1));
    var authority = Files.writeString(directory.resolve("ca.pem"), Certificates.pem(identity.chain()));
    var registries = read(SAMPLE.getBytes(StandardCharsets.UTF_8));
    assertEquals(List.of(URI.create("https://m.test:5000")), registries.mirrorsOf("docker.io"));
    assertEquals(List.of(), registries.mirrorsOf("quay.io"));
    assertEquals(List.of(URI.create("http://10.0.0.1")), registries.mirrorsOf("ghcr.io"));
    assertEquals(Map.of("m.test:5000", new Login("ann", "no", "", ""), "other.test", new Login("ann", "no", "", ""),
        "digits.test", new Login("yes", "0123", "", ""), "registry-1.docker.io", new Login("bob", "a:b", "", "")),
        registries.logins());
    assertEquals(Optional.of(authority), registries.tlsOf("m.test:5000").orElseThrow().authority());
    assertEquals(registries, read(SAMPLE.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16)));
  }

  @Test
  void a_file_with_comments_only_sets_nothing() throws IOException {
    assertEquals(Registries.NONE, read("# mirrors:\n".getBytes(StandardCharsets.UTF_8)));
  }

  /** A semicolon stands for a line break. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      mirror: {}                                            | 1 | did you mean "mirrors"?
      mirrors:;  a.io:;    endpoints: []                    | 3 | did you mean "endpoint"?
      mirrors:;  a.io:;  endpoint: []                       | 3 | indent it below
      mirrors:;  a.io:;    endpoint: https://m              | 3 | must be a list
      mirrors:;  a.io:;    endpoint:;    - http://m;    - m:5000 | 5 | "https://m:5000"
      mirrors:;  a.io: {endpoint: ['ftp://m']}              | 2 | not an http or https URL
      mirrors:;  a.io: {endpoint: ['http://m:70000']}       | 2 | not an http or https URL
      mirrors:;  a.io: {endpoint: ['http://u:sesame@m']}    | 2 | must not contain a login
      mirrors:;  a.io:;    rewrite: {a: b}                  | 3 | not supported
      mirrors:;  ../x: {}                                   | 2 | named by its host
      mirrors:;  a.io: {};  a.io: {}                        | 3 | given twice
      mirrors:;  docker.io: {};  index.docker.io: {}        | 3 | another name for docker.io
      mirrors: [a.io]                                       | 1 | indented lines
      mirrors: {};---;configs: {}                           | 3 | second YAML document
      configs:;  https://a.io/: {}                          | 2 | write it like "a.io"
      configs:;  a.io:;    username: u                      | 3 | use one of: auth, tls
      configs:;  a.io:;    auth: {password: sesame}         | 3 | both "username" and "password"
      configs:;  a.io:;    auth: {password:sesame}          | 3 | unknown key "password..."
      configs:;  a.io:;    auth: {auth: sesame}             | 3 | in base64
      configs:;  a.io:;    auth: {token: sesame, auth: dTpw} | 3 | exactly one of
      configs:;  '*':;    auth: {token: sesame}             | 3 | every registry
      configs:;  a.io:;    tls:;      ca_file: absent.pem   | 4 | no such file
      configs:;  a.io:;    tls: {ca_file: registries.yaml}  | 3 | BEGIN CERTIFICATE
      configs:;  a.io:;    tls: {cert_file: a.pem}          | 3 | both "cert_file" and "key_file"
      configs:;  a.io:;    tls: {insecure_skip_verify: 1}   | 3 | true or false
      """)
  void a_mistake_is_an_error_with_its_line_and_no_secret(String yaml, int line, String remedy) {
    var message = String.valueOf(assertThrows(UserError.class,
        () -> read(yaml.replace(';', '\n').getBytes(StandardCharsets.UTF_8))).getMessage());
    assertTrue(message.startsWith(directory.resolve("registries.yaml") + ", line " + line + ": "), message);
    assertTrue(message.contains(remedy), message);
    assertFalse(message.contains("sesame"), message);
  }
}
