package dev.keelson.commands.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Transport;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class HistoryReportTest {
  private static final String VERSIONS = """
      {"versions": [{"revision": "9", "time": "T3", "operation": "delete", "user": "eve\\u001b[2J\\n"},
        {"revision": "7", "time": "T2", "operation": "update", "user": "bob", "subresource": "scale", "manager": "m"},
        {"revision": "5", "time": "T1", "operation": "existing"}]}""";
  private static final String OBJECT = """
      {"metadata": {"resourceVersion": "%s", "managedFields": []}, "spec": {"note": "%s"}, "status": {"seen": %1$s}}""";
  private static final String QUERY = "?group=apps&resource=deployments&namespace=shop&name=a%2Bb";
  private static final Map<String, String> PAGES = Map.of(
      "/api/v1", "{}",
      "/apis", "{\"groups\": [{\"name\": \"apps\", \"preferredVersion\": {\"version\": \"v1\"}}]}",
      "/apis/apps/v1", """
          {"resources": [{"name": "deployments", "kind": "Deployment", "namespaced": true, "shortNames": ["deploy"]}]}
          """,
      "/keelson/v1/history/versions" + QUERY, VERSIONS,
      "/keelson/v1/history/versions" + QUERY.replace("shop", "other"), "{}",
      "/keelson/v1/history/changes?namespace=other&limit=9", "{\"forbidden\": true}",
      "/keelson/v1/history/changes?namespace=shop&limit=9", """
          {"changes": [{"revision": "9", "time": "T", "operation": "delete", "user": "gc", "kind": "Pod", "name": "p",
            "cause": {"user": "bob", "group": "batch", "kind": "Job", "name": "j"}}]}""",
      "/keelson/v1/history/object" + QUERY + "&revision=5", OBJECT.formatted(5, "old"),
      "/keelson/v1/history/object" + QUERY + "&revision=7", OBJECT.formatted(7, "new\\u001b"));

  private final StringWriter out = new StringWriter();

  private HistoryReport report(String kind) {
    return report(kind, "shop");
  }

  private HistoryReport report(String kind, String namespace) {
    var object = ObjectArgument.parse(new CommandLine(new HistoryCommand()), List.of(kind, "a+b")).orElseThrow();
    return new HistoryReport(ObjectHistory.of(client(), object, namespace), new PrintWriter(out));
  }

  private void list(String namespace) {
    new NamespaceReport(client(), namespace, new PrintWriter(out), new PrintWriter(out))
        .printTable("", Optional.empty(), 9);
  }

  private static RestClient client() {
    return new RestClient(new Transport() {
      @Override
      public Response send(Request request) {
        return new Response(200, requireNonNull(PAGES.get(request.target()), request.target()).getBytes(UTF_8));
      }

      @Override
      public StreamingResponse open(Request request) {
        throw new AssertionError(request.target());
      }
    });
  }

  @Test
  void the_changes_of_a_namespace_name_their_objects_and_causes() {
    list("shop");
    assertEquals("""
        REVISION   TIME   OBJECT   CHANGE   USER
        9          T      pod/p    delete   gc (bob deleted job.batch/j)
        """, out.toString());
  }

  @Test
  void errors_name_the_namespace() {
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> report("deploy", "other")).getMessage())
        .startsWith("\"deploy/a+b\" in the namespace \"other\" does not exist"));
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> list("other")).getMessage())
        .startsWith("you may not list any objects in the namespace \"other\""));
  }

  @Test
  void the_table_has_the_oldest_version_first_and_no_control_characters() {
    report("deploy").printTable(3);
    assertEquals("""
        REVISION   TIME   CHANGE           USER           MANAGER
        5          -      existing         -              -
        7          T2     update (scale)   bob            m
        9          T3     delete           eve\\x1b[2J\\n   -
        """, out.toString());
  }

  @Test
  void the_diff_of_a_change_omits_what_its_author_did_not_write() {
    report("Deployment.apps").printChangeAt(7);
    assertEquals("""
        revision 7: update (scale) by bob at T2
        --- revision 5
        +++ revision 7
        @@ -1,3 +1,3 @@
         metadata: {}
         spec:
        -  note: old
        +  note: "new\\e"
        """, out.toString());
  }

  @Test
  void an_unknown_kind_or_revision_is_explained() {
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> report("boat")).getMessage())
        .contains("no resource type \"boat\""));
    assertTrue(String.valueOf(assertThrows(UserError.class, () -> report("deployments").printYaml(6)).getMessage())
        .contains("no version at revision 6"));
  }
}
