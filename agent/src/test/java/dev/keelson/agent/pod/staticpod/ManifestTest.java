package dev.keelson.agent.pod.staticpod;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ManifestTest {
  private static final String WEB = """
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        containers:
        - name: web
          image: nginx
          command:
          - sh
          - -c
          - |
            echo one
            echo two
      """;

  private static ObjectNode pod(String text) throws BadManifest {
    return Manifest.parse(TextFile.decodeLeniently("", text.getBytes(StandardCharsets.UTF_8)).text(), "/etc/web.yaml",
        "node1", _ -> {}).tree();
  }

  private static String refusal(String text) {
    return String.valueOf(assertThrows(BadManifest.class, () -> pod(text)).getMessage());
  }

  @Test
  void a_pod_that_earlier_agents_ran_stays_valid() throws Exception {
    assertTrue(pod(WEB + "    securityContext: {procMount: Unmasked}\n").toString().contains("Unmasked"));
  }

  @Test
  void pod_level_resources_are_dropped() throws Exception {
    assertFalse(pod(WEB + "  resources: {requests: {cpu: 1}}\n").path("spec").has("resources"));
  }

  @Test
  void dropped_resources_cause_a_warning() throws Exception {
    var warnings = new ArrayList<String>();
    var _ = Manifest.parse(WEB, "web.yaml", "node1", warnings::add);
    assertEquals(List.of(), warnings);
    var _ = Manifest.parse(WEB + "  resources: {limits: {cpu: 1}}\n", "web.yaml", "node1", warnings::add);
    assertTrue(warnings.getFirst().startsWith("spec.resources has no effect"), warnings::toString);
  }

  @Test
  void a_pod_from_a_file_belongs_to_its_node() throws Exception {
    var pod = pod(WEB);
    var hash = pod.at("/metadata/uid").asText();
    assertEquals("web-node1", pod.at("/metadata/name").asText());
    assertEquals("default", pod.at("/metadata/namespace").asText());
    assertEquals("{\"kubernetes.io/config.hash\":\"" + hash + "\",\"kubernetes.io/config.source\":\"file\"}",
        pod.at("/metadata/annotations").toString());
    assertEquals("node1", pod.at("/spec/nodeName").asText());
    assertEquals("[{\"operator\":\"Exists\",\"effect\":\"NoExecute\"}]", pod.at("/spec/tolerations").toString());
    assertEquals("Always", pod.at("/spec/restartPolicy").asText(), "as the API would fill it in");
  }

  @Test
  void it_does_not_matter_how_an_editor_saves() throws Exception {
    for (var saved : new String[] {"\uFEFF" + WEB, WEB.replace("\n", "\r\n"), "\uFEFF" + WEB.replace("\n", "\r\n"),
        "---\n" + WEB, WEB + "---\n"}) {
      assertEquals(pod(WEB), pod(saved));
    }
    var json = "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"web\"}, \"spec\":"
        + " {\"containers\": [{\"name\": \"web\", \"image\": \"nginx\",\t\"command\": [\"sh\", \"-c\", \"echo"
        + " one\\necho two\\n\"]}]}}";
    assertEquals(pod(WEB), pod(json));
    assertEquals(pod(WEB), pod("\uFEFF\r\n" + json));
  }

  @Test
  void another_text_is_another_pod() throws Exception {
    assertNotEquals(pod(WEB).at("/metadata/uid"), pod(WEB.replace("two", "three")).at("/metadata/uid"));
  }

  @Test
  void what_is_wrong_is_named() {
    assertEquals("the file is empty", refusal(" \r\n"));
    assertEquals("strict decoding error: unknown field \"spec.containers[0].imag\"",
        refusal(WEB.replace("image", "imag")));
    assertEquals("spec.containers[0].image: Required value", refusal(WEB.replace("image: nginx", "tty: true")));
    assertEquals("metadata.name: Invalid value: \"We_b-node1\"",
        refusal(WEB.replace("name: web\nspec", "name: We_b\nspec")).split(": a ", 2)[0]);
  }

  @Test
  void a_static_pod_cannot_be_fenced() {
    assertEquals("a static pod runs without the servers and cannot be fenced; remove the annotation"
        + " keelson.dev/fencing",
        refusal(WEB.replace("name: web\nspec", "name: web\n  annotations: {keelson.dev/fencing: 'true'}\nspec")));
  }

  @Test
  void utf16_gives_the_same_pod() throws Exception {
    assertEquals(pod(WEB),
        Manifest.parse(TextFile.decode("/etc/web.yaml", WEB.getBytes(UTF_16)), "node1", _ -> {}).tree());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"image: nginx|imag: nginx|8|unknown field",
      "image: nginx|image:\u00a0nginx|9|line 8 has a no-break space", "image: nginx|tty: 'yes'|8|cannot unmarshal",
      "name: web|name: We_b|4|Invalid value", "apiVersion|```apiVersion|1|code fence"})
  void an_error_names_file_line_and_cause(String right, String wrong, int line, String cause) {
    var file = new TextFile("web.yaml", WEB.replaceFirst(right, wrong));
    var message = String.valueOf(
        assertThrows(IOException.class, () -> Manifest.parse(file, "node1", _ -> {})).getMessage());
    assertTrue(message.startsWith("web.yaml, line " + line + ": ") && message.contains(cause), message);
  }
}
