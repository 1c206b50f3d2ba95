package dev.keelson.orchestrator.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.object.Metadata;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ManifestTextTest {
  private static final String HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\n";

  private static List<String> read(String text) throws IOException {
    return ManifestText.objects(new TextFile("f", text)).stream()
        .map(object -> object.path("kind").asText() + " " + Metadata.name(object)).toList();
  }

  private static String error(String text) {
    return String.valueOf(assertThrows(IOException.class, () -> read(text)).getMessage());
  }

  @Test
  void documents_and_lists_are_read_in_order() throws IOException {
    assertEquals(List.of("Secret a", "Pod b", "ConfigMap c"), read("# text\n---\n" + HEAD + """
        stringData:
          text: |
            ---
        --- # empty
        ---
        {apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Pod, metadata: {name: b}}]}
        ...
        ---
        {apiVersion: v1, kind: ConfigMapList, items: [{metadata: {name: c}}]}
        """));
    assertEquals(List.of(), read("# nothing\n"));
  }

  @Test
  void json_may_have_tabs_its_own_escapes_and_several_objects() throws IOException {
    var object = "{\n\t\"apiVersion\": \"apps\\/v1\", \"kind\": \"DaemonSet\", \"metadata\": {\"name\": \"a\"}}\n";
    assertEquals(List.of("DaemonSet a", "DaemonSet a"), read(object + object));
    assertEquals("f, line 3: invalid or incomplete JSON, or a repeated key", error(object + "{\"kind\":"));
  }

  @Test
  void errors_name_the_line_and_the_cause() {
    assertTrue(error(HEAD + HEAD).startsWith("f, line 4: a key is repeated"));
    assertEquals("f, line 4: metadata.name of the object that starts here is missing",
        error(HEAD + "---\napiVersion: v1\nkind: Pod\nmetadata: {generateName: a}"));
    assertEquals("f, line 1: metadata.name of the object that starts here is invalid",
        error(HEAD.replace("name: a", "name: ../a")));
    assertEquals("f, line 1: apiVersion of the object that starts here is invalid", error(HEAD.replace("v1", "v1?a")));
    assertEquals("f, line 1: expected an object with apiVersion, kind and metadata", error("- a"));
  }

  @Test
  void errors_quote_no_value() {
    for (var value :
        List.of("*QQ", "!QQ!QQ a", "\"\\xQQ\"", "\"\\Q\"", "|QQ", "@QQ", "[QQ", "QQ: QQ", "&Q*Q[", "!<QQ")) {
      var message = error(HEAD + "stringData:\n  password: " + value + "\n");
      assertFalse(message.contains("Q") || message.contains("@"), message);
    }
  }
}
