package dev.keelson.orchestrator.authz;

import static dev.keelson.orchestrator.authz.Policies.attributes;
import static dev.keelson.orchestrator.authz.Policies.user;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AbacAuthorizerTest {
  private static final String V1 = "{\"apiVersion\": \"abac.authorization.kubernetes.io/v1beta1\","
      + " \"kind\": \"Policy\", \"spec\": %s}";
  private static final List<String> LINES = List.of(
      "# who may do what",
      "",
      V1.formatted("{\"user\":\"admin\",\"namespace\":\"*\",\"resource\":\"*\",\"apiGroup\":\"*\"}"),
      V1.formatted("{\"group\":\"dev\",\"readonly\":true,\"namespace\":\"shop\",\"resource\":\"pods\"}"),
      V1.formatted("{\"user\":\"*\",\"nonResourcePath\":\"/api*\"}"),
      V1.formatted("{\"namespace\":\"*\",\"resource\":\"*\",\"apiGroup\":\"*\"}"),
      "{\"user\":\"kubelet\", \"resource\":\"nodes\"}",
      "{\"user\":\"viewer\", \"readonly\": true}");

  private final List<String> warnings = new ArrayList<>();

  private AbacAuthorizer parse(List<String> lines) throws IOException {
    return AbacAuthorizer.parse(new TextFile("policies.jsonl", String.join("\n", lines)), warnings::add);
  }

  @ParameterizedTest
  @CsvSource({
      "admin, x, delete pods shop/p, true",
      "admin, x, delete nodes /n, true",
      "admin, x, get /metrics, false",
      "kim, dev, list pods shop/, true",
      "kim, dev, delete pods shop/p, false",
      "kim, dev, list pods store/, false",
      "kim, dev, list deployments.apps shop/, false",
      "kim, system:authenticated, get /apis/apps, true",
      "kim, system:unauthenticated, get /apis/apps, false",
      "kim, system:authenticated, get /version, false",
      "kubelet, x, update nodes /n, true",
      "kubelet, x, get secrets shop/s, false",
      "viewer, x, list secrets shop/, true",
      "viewer, x, get /metrics, true",
      "viewer, x, create pods shop/, false"})
  void a_line_allows_what_it_says(String name, String group, String wanted, boolean allowed) throws IOException {
    var decision = parse(LINES).decide(attributes(user(name, group), wanted));
    assertEquals(allowed ? Decision.allow("") : Decision.noOpinion("No policy matched."), decision);
  }

  @Test
  void rules_are_listed() throws IOException {
    var rules = parse(LINES).rules(user("kim", "dev", "system:authenticated"), "shop").rules();
    assertEquals(List.of("{APIGroups:[\"\"], Resources:[\"pods\"], Verbs:[\"get\" \"list\" \"watch\"]}",
        "{NonResourceURLs:[\"/api*\"], Verbs:[\"*\"]}"), rules.stream().map(Rule::text).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"{", "{\"apiVersion\":\"abac/v9\"}", "[{\"user\":\"a\"}]", "1", "\"user\": \"a\",", "```",
      "{\"spec\":{\"user\":\"a\"}}", "{\"User\":\"a\"}", "{\u201cuser\u201d:1}"})
  void a_broken_line_is_named(String line) {
    var refused = assertThrows(IOException.class, () -> parse(List.of("#", line)));
    assertTrue(refused.toString().contains("policies.jsonl, line 2: "), refused::toString);
  }

  @Test
  void what_is_ignored_gets_a_warning() throws IOException {
    var _ = parse(LINES);
    assertEquals(List.of(), warnings);
    var _ = parse(List.of(V1.formatted("{\"user\":\"a\",\"readOnly\":true}"), "{\"user\":\"a\"} {\"user\":\"b\"}"));
    assertTrue(warnings.get(0).startsWith("policies.jsonl, line 1: the unknown field \"readOnly\" is ignored"));
    assertTrue(warnings.get(1).startsWith("policies.jsonl, line 2: the text after the first policy is ignored"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void a_file_from_windows_is_read(Charset encoding, @TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("policies"), "\uFEFF" + LINES.get(2) + "\r\n", encoding);
    assertEquals(Decision.allow(""), AbacAuthorizer.read(file)
        .decide(attributes(user("admin", "x"), "get pods shop/p")));
  }
}
