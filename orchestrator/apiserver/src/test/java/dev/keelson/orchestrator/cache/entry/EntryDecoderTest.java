package dev.keelson.orchestrator.cache.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.storage.Stored;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EntryDecoderTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '^', value = {
      "{'metadata':{}} | {'metadata':{'resourceVersion':'7'}}",
      "{'metadata': {'labels':{}}} | {'metadata': {'resourceVersion':'7','labels':{}}}",
      "{'kind':'Pod','metadata':{'name':'é','uid':'u','creationTimestamp':null},'spec':{'metadata':{'name':'x'}}}"
          + "| {'kind':'Pod','metadata':{'name':'é','uid':'u','resourceVersion':'7','creationTimestamp':null},"
          + "'spec':{'metadata':{'name':'x'}}}",
      "{'metadata':{'name':'a','resourceVersion':'12','x':1}} | {'metadata':{'name':'a','resourceVersion':'7','x':1}}",
      "{'metadata' : { 'name' : 'a' } } | {'metadata' : { 'name' : 'a','resourceVersion':'7' } }"
  })
  void the_revision_is_put_where_go_would_write_it(String stored, String expected) {
    assertEquals(expected.replace('\'', '"'), text(decode(stored)));
  }

  @Test
  void labels_are_read_in_passing() {
    Entry entry = decode("{'metadata':{'name':'a','labels':{'app':'web','tier':''}},'data':{'labels':'x'}}");
    assertEquals(Map.of("app", "web", "tier", ""), entry.labels());
    assertEquals("a", entry.name());
  }

  @Test
  void fields_are_what_the_kind_says() {
    var decoder = new EntryDecoder(pod -> Map.of("spec.nodeName", pod.path("spec").path("nodeName").asText()));
    Entry entry = decoder.decode(stored("{'metadata':{'name':'a'},'spec':{'nodeName':'n1'}}"));
    assertEquals(Map.of("spec.nodeName", "n1"), entry.fields());
  }

  @Test
  void readers_share_one_tree_which_lacks_the_managed_fields() {
    Entry entry = decode("{'metadata':{'name':'a','managedFields':[{'manager':'m'}]}}");
    var shared = entry.shared();

    assertSame(shared, entry.shared());
    assertEquals("{\"name\":\"a\",\"resourceVersion\":\"7\"}", shared.path("metadata").toString());
    assertEquals(text(entry), entry.fullTree().toString());
  }

  @Test
  void objects_of_a_template_read_the_same_although_they_are_held_as_deltas() {
    var decoder = new EntryDecoder(object -> Map.of("node", object.path("node").asText()));
    var json = "{'metadata':{'generateName':'a-','resourceVersion':'7'},'node':'%s','spec':'" + "x".repeat(20_000)
        + "'}";
    Entry first = decoder.decode(stored(json.formatted("n1")));
    Entry second = decoder.decode(stored(json.formatted("n22")));
    assertNotSame(second.bytes(), second.bytes());
    first.compress();
    second.compress();

    assertEquals(json.formatted("n1").replace('\'', '"'), text(first));
    assertEquals(json.formatted("n22").replace('\'', '"'), text(second));
    assertEquals(Map.of("node", "n22"), second.fields());
    assertEquals("10", second.withRevision(10).shared().at("/metadata/resourceVersion").asText());
  }

  @Test
  void a_deletion_has_a_revision_of_its_own() {
    Entry entry = decode("{'metadata':{'name':'a'},'data':{}}").withRevision(12345);
    assertEquals("{\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"12345\"},\"data\":{}}", text(entry));
    assertEquals("{\"metadata\":{\"name\":\"a\",\"resourceVersion\":\"6\"},\"data\":{}}", text(entry.withRevision(6)));
    assertEquals("12345", entry.tree().path("metadata").path("resourceVersion").asText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "[]", "{}", "{'metadata':[]}", "{'metadata':{}", "k8s\0garbage"})
  void what_is_not_an_object_is_reported(String stored) {
    assertThrows(UnreadableObjectException.class, () -> decode(stored));
  }

  private static Entry decode(String json) {
    return new EntryDecoder(FieldReader.NONE).decode(stored(json));
  }

  private static Stored stored(String json) {
    return new Stored("/registry/things/default/a", json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), 7);
  }

  private static String text(Entry entry) {
    return new String(entry.bytes(), StandardCharsets.UTF_8);
  }

  /** Texts that repeat themselves shrink, others stay as they are; nobody sees a difference. */
  @ParameterizedTest
  @ValueSource(ints = {1, 256})
  void what_is_cold_reads_the_same(int letters) {
    var random = new Random(1);
    var data = new StringBuilder();
    IntStream.range(0, 40_000).forEach(_ -> data.append((char) ('\u0100' + random.nextInt(letters))));
    Entry entry = decode("{'metadata':{'name':'a'},'data':'" + data + "'}");
    String warm = text(entry);
    entry.compress();
    assertEquals(warm, text(entry));
    assertEquals(warm.getBytes(StandardCharsets.UTF_8).length, entry.length());
    assertEquals("8", entry.withRevision(8).tree().at("/metadata/resourceVersion").asText());
  }
}
