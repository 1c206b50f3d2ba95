package dev.keelson.orchestrator.audit.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AuditPolicyTest {
  private static final String HEAD = "apiVersion: audit.k8s.io/v1\nkind: Policy\n";
  private static final User ANN = new User("ann", "", List.of("dev"), Map.of());
  private static final Attributes LOG = Attributes.ofResource(ANN, "get", "", "pods/log", "demo", "web");
  private static final Attributes POD = Attributes.ofResource(ANN, "get", "", "pods", "demo", "web");
  private static final Attributes PATH = Attributes.ofPath(ANN, "get", "/healthz/etcd");

  @TempDir
  private Path directory;

  private AuditPolicy read(String text) throws IOException {
    return AuditPolicy.read(Files.writeString(directory.resolve("policy.yaml"), text));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      users: [ann]                                          | true  | true  | true
      users: [bob]                                          | false | false | false
      userGroups: [ops, dev], verbs: [get]                  | true  | true  | true
      userGroups: [dev], verbs: [list]                      | false | false | false
      namespaces: [demo]                                    | true  | true  | false
      namespaces: [""]                                      | false | false | false
      resources: [{group: ""}]                              | true  | true  | false
      resources: [{group: apps, resources: ["*"]}]          | false | false | false
      resources: [{resources: [pods]}]                      | true  | false | false
      resources: [{resources: [pods/log]}]                  | false | true  | false
      resources: [{resources: ["*/log"]}]                   | false | true  | false
      resources: [{resources: [pods/*]}]                    | true  | true  | false
      resources: [{resources: [pods], resourceNames: [db]}] | false | false | false
      nonResourceURLs: [/healthz]                           | false | false | false
      nonResourceURLs: [/healthz*]                          | false | false | true
      """)
  void a_rule_matches_as_in_kubernetes(String rule, boolean pod, boolean log, boolean path) throws IOException {
    var policy = read(HEAD + "rules: [{level: Request, " + rule + "}]");
    assertEquals(List.of(pod, log, path),
        List.of(POD, LOG, PATH).stream().map(request -> policy.recordingFor(request).level() == AuditLevel.REQUEST)
        .toList());
  }

  @Test
  void a_rule_inherits_from_the_policy_also_in_a_file_from_windows() throws IOException {
    var text = HEAD + """
        omitStages: [RequestReceived]
        omitManagedFields: true
        rules:
        - {level: Request, namespaces: [demo], omitStages: [Panic], omitManagedFields: false}
        - level: Metadata
        """;
    var policy = AuditPolicy.read(
        Files.writeString(directory.resolve("policy.yaml"), text.replace("\n", "\r\n"), StandardCharsets.UTF_16));
    assertEquals(new Recording(AuditLevel.REQUEST, Set.of(Stage.REQUEST_RECEIVED, Stage.PANIC), false),
        policy.recordingFor(POD));
    assertEquals(new Recording(AuditLevel.METADATA, Set.of(Stage.REQUEST_RECEIVED), true), policy.recordingFor(PATH));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      rules: []                                                    | add a rule
      rules: [{level: All}]                                        | rules[0].level
      rules: [{users: [ann]}]                                      | rules[0].level
      rules: [{level: None, user: [ann]}]                          | user
      rules: [{level: None, users: ann}]                           | rules[0].users
      rules: [{level: None, omitStages: [Done]}]                   | omitStages[0]
      rules: [{level: None, nonResourceURLs: [healthz]}]           | must begin with
      rules: [{level: None, nonResourceURLs: [/], namespaces: [a]}] | write two rules
      rules: [{level: None, resources: [{group: apps/v1}]}]        | without a version
      rules: [{level: None, resources: [{resourceNames: [a]}]}]    | also list the resources
      rules: [{level: None                                         | line 3
      """)
  void a_mistake_is_one_line_that_names_the_file_and_the_place(String rules, String part) {
    var message = String.valueOf(assertThrows(IOException.class, () -> read(HEAD + rules)).getMessage());
    assertTrue(message.contains("policy.yaml") && message.contains(part) && !message.contains("\n"), message);
  }

  @Test
  void another_kind_of_file_is_refused() {
    for (var text : List.of("", "\0\1", "kind: Config", "{kind: Policy, apiVersion: audit.k8s.io/v1beta1}")) {
      var message = String.valueOf(assertThrows(IOException.class, () -> read(text)).getMessage());
      assertTrue(message.contains("policy.yaml"), message);
    }
  }
}
