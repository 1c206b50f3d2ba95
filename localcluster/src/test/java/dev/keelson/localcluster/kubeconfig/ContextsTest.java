package dev.keelson.localcluster.kubeconfig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.TextFile;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Settings;
import dev.keelson.orchestrator.codec.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ContextsTest {
  private static final Layout FIRST = new Layout(Path.of("/var/lib/keelson-local"), Settings.DEFAULT);
  private static final Layout SECOND = new Layout(Path.of("/srv/second"), Settings.DEFAULT);
  private static final String ADMINISTRATOR = """
      clusters: [{name: kubernetes, cluster: {certificate-authority-data: Q0E=, server: "https://10.89.0.11:6443"}}]
      users: [{name: admin, user: {client-key-data: S0VZ}}]
      """;
  private static final String OTHERS = """
      apiVersion: v1
      kind: Config
      current-context: work
      clusters: [{name: work, cluster: &shared {server: "https://work.test"}}, {name: copy, cluster: *shared}]
      contexts: [{name: work, context: {cluster: work, user: work}}]
      users:
      - {name: work, user: {token: "0123", exec: {args: ["1e3", "yes", "n", "~", "", "a: b", "x:", "two\\nlines"]}}}
      """;

  private static Contexts parse(String text) throws IOException {
    return Contexts.parse(new TextFile("config", text));
  }

  private static ObjectNode tree(String text) throws IOException {
    return new SettingsFile(new TextFile("config", text)).object();
  }

  private static String added(String text, Layout layout, boolean othersExist) throws IOException {
    var contexts = parse(text);
    contexts.add(layout, parse(ADMINISTRATOR), _ -> othersExist);
    return contexts.yaml();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "# nothing yet\n", "{}", "clusters: null\ncontexts: null\nusers: null\n"})
  void a_file_without_entries_gets_the_context(String text) throws IOException {
    var yaml = added(text, FIRST, true);
    assertTrue(yaml.contains("current-context: keelson\n"), yaml);
    assertEquals("https://127.0.0.1:6443", tree(yaml).at("/clusters/0/cluster/server").asText());
    assertEquals("Q0E=", tree(yaml).at("/clusters/0/cluster/certificate-authority-data").asText());
    assertEquals("S0VZ", tree(yaml).at("/users/0/user/client-key-data").asText());
  }

  @Test
  void other_entries_are_the_same_after_adding_and_removing() throws IOException {
    var contexts = parse(added(OTHERS, FIRST, true));
    assertFalse(contexts.remove(SECOND.directory()));
    assertTrue(contexts.remove(FIRST.directory()));
    assertEquals(tree(OTHERS).put("current-context", ""), tree(contexts.yaml()));
  }

  @Test
  void adding_again_keeps_the_namespace_that_the_user_chose() throws IOException {
    var chosen = added(OTHERS, FIRST, true).replace("    user: keelson\n", "    user: keelson\n    namespace: shop\n");
    assertTrue(chosen.contains("shop"));
    assertEquals(chosen, added(chosen, FIRST, true));
  }

  @Test
  void the_name_is_taken_only_from_a_local_cluster_that_is_gone() throws IOException {
    var other = "keelson-" + SECOND.name().substring(1);
    var first = added("", FIRST, true);
    assertEquals(other, tree(added(first, SECOND, true)).path("current-context").asText());
    assertEquals(added("", SECOND, true), added(first, SECOND, false));
    assertEquals(other, tree(added(OTHERS.replace("work", "keelson"), SECOND, false)).path("current-context").asText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kind: Pod", "clusters: 3", "some words", "a: [", "kind: Config\n---\nkind: Config"})
  void anything_else_is_not_overwritten(String text) {
    assertThrows(IOException.class, () -> parse(text));
  }
}
