package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.schema.Schema;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates that only add an empty map. */
final class EmptyFieldsLiveTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static LiveApi api;
  private static Callers callers;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.start(directory);
    callers = new Callers(api);
  }

  @AfterAll
  static void stop() {
    callers.close();
    api.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      configmaps     | immutable: true  | binaryData | {}   | true
      configmaps     | immutable: true  | binaryData | null | false
      configmaps     | immutable: true  | data       | {}   | false
      configmaps     | immutable: false | binaryData | {}   | false
      secrets        | immutable: true  | data       | {}   | true
      secrets        | immutable: true  | stringData | {}   | false
      secrets        | immutable: false | data       | {}   | false
      storageclasses | provisioner: a   | parameters | {}   | true
      """)
  void an_empty_map_changes_some_immutable_fields(
      String plural, String stored, String field, String value, boolean refused) throws Exception {
    var base = plural.equals("storageclasses") ? "/apis/storage.k8s.io/v1/" : "/api/v1/namespaces/default/";
    updates(base + plural, stored, field, value).forEach((type, answer) -> {
      boolean expected = refused && !type.equals("protobuf");
      assertEquals(expected ? 422 : 0, answer.path("code").asInt(), type + answer);
      assertEquals(expected ? field : "", answer.at("/details/causes/0/field").asText(), type + answer);
      assertFalse(answer.has(field), type + answer);
    });
  }

  /** Creates an object, and sets a field in a dry run of each type of update. Returns the responses by type. */
  private static Map<String, JsonNode> updates(String collection, String stored, String field, String value)
      throws Exception {
    var object = send("POST", collection, "json", Yaml.object("{metadata: {generateName: a}, " + stored + "}"));
    var name = object.at("/metadata/name").asText();
    var path = collection + "/" + name + "?dryRun=All&fieldManager=test";
    var patch = Yaml.object("{" + field + ": " + value + "}");
    object.setAll(patch);
    object.withObjectProperty("metadata").retain("name", "resourceVersion");
    var answers = new LinkedHashMap<String, JsonNode>();
    answers.put("json", send("PUT", path, "json", object));
    answers.put("yaml", send("PUT", path, "yaml", object));
    answers.put("protobuf", exchange("PUT", path, Format.PROTOBUF.mediaType(), protobuf(object)));
    answers.put("merge", send("PATCH", path, "merge-patch+json", patch));
    answers.put("strategic", send("PATCH", path, "strategic-merge-patch+json", patch));
    answers.put("json patch", send("PATCH", path, "json-patch+json",
        Yaml.node("[{op: add, path: /" + field + ", value: " + value + "}]")));
    answers.put("apply", send("PATCH", path + "&force=true", "apply-patch+yaml", object));
    return answers;
  }

  private static byte[] protobuf(ObjectNode object) throws IOException {
    var version = object.path("apiVersion").asText();
    var kind = object.path("kind").asText();
    var shape = Schema.load().kind(version, kind).orElseThrow().shape();
    return Protobuf.enveloped(version, kind, Protobuf.field(Protobuf.MESSAGE, JSON.writeValueAsBytes(object), shape));
  }

  private static ObjectNode send(String method, String path, String type, JsonNode body) throws Exception {
    return exchange(method, path, "application/" + type, JSON.writeValueAsBytes(body));
  }

  private static ObjectNode exchange(String method, String path, String type, byte[] body) throws Exception {
    return (ObjectNode) JSON.readTree(callers.ask(method, path, "application/json", type, body).body());
  }
}
