package dev.keelson.orchestrator.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManagedFieldsStripperTest {
  @Provide
  Arbitrary<String> texts() {
    return Arbitraries.of("\"", "\\", "{", "}", "[", "]", ",", ":", "é", "\"metadata\":{", ",\"managedFields\":[")
        .list().ofMaxSize(6).map(pieces -> String.join("", pieces));
  }

  @Property(tries = 300)
  void only_the_managed_fields_of_the_object_itself_are_removed(@ForAll("texts") String text) {
    var object = object(text);
    var expected = object.deepCopy();
    expected.withObject("/metadata").remove("managedFields");

    assertEquals(expected.toString(), new String(ManagedFieldsStripper.stripObject(object.toString().getBytes(UTF_8)),
        UTF_8));

    var event = event(object).getBytes(UTF_8);
    var buffer = ("{}\n" + event(object) + "\n{}").getBytes(UTF_8);
    assertEquals(event(expected), new String(ManagedFieldsStripper.stripEvent(buffer, 3, event.length), UTF_8));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {"managedFields":[1]}             | {}
      {"managedFields":[],"a":1}        | {"a":1}
      {"a":1,"managedFields":[1]}       | {"a":1}
      {"a":1,"managedFields":[1],"b":2} | {"a":1,"b":2}
      """)
  void one_comma_goes_with_them(String metadata, String rest) {
    var json = ("{\"metadata\":" + metadata + "}").getBytes(UTF_8);
    assertEquals("{\"metadata\":" + rest + "}", new String(ManagedFieldsStripper.stripObject(json), UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{", "{}", "[]", "{\"metadata\":", "{\"metadata\":{\"name\":\"a\"}}", "{\"a\":\"\\",
      "{\"metadata\":{\"managedFields\":null}}", "{\"metadata\":{\"managedFields\":[{\"a\":1}",
      "{\"metadata\": {\"managedFields\": [1]}}", "{\"metadata\":{},\"managedFields\":[1]}"})
  void other_texts_stay_as_they_are(String text) {
    var json = text.getBytes(UTF_8);
    assertSame(json, ManagedFieldsStripper.stripObject(json));
    assertEquals(text, new String(json, UTF_8));
  }

  private static ObjectNode object(String text) {
    var object = JsonNodeFactory.instance.objectNode().put(text, text);
    object.withObject("/before/metadata").putArray("managedFields").add(text);
    var metadata = object.putObject("metadata");
    metadata.putObject("labels").put(text, text).put("managedFields", text);
    metadata.putArray("managedFields").add(1).addObject().putObject("fieldsV1").putArray(text).add(text);
    metadata.put("name", text);
    object.withObject("/spec/metadata").putArray("managedFields").add(text);
    return object;
  }

  private static String event(ObjectNode object) {
    return JsonNodeFactory.instance.objectNode().put("type", "ADDED").set("object", object).toString();
  }
}
