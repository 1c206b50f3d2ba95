package dev.keelson.orchestrator.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.request.ResponseFormat.Encoding;
import dev.keelson.orchestrator.request.ResponseFormat.Form;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which form of an answer a client gets. */
final class ResponseFormatTest {
  private static final String TABLE =
      "application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json";

  @Test
  void kubectl_get_is_shown_a_table() {
    assertEquals(Form.TABLE, ResponseFormat.of(FakeCall.accepting(TABLE)).form());
  }

  @Test
  void what_has_no_table_is_refused_only_to_who_takes_nothing_else() {
    assertEquals(Form.WHOLE, ResponseFormat.ofWhole(FakeCall.accepting(TABLE)).form());
    var only = FakeCall.accepting("application/json;as=Table;v=v1;g=meta.k8s.io");
    assertEquals(406, assertThrows(Refusal.class, () -> ResponseFormat.ofWhole(only)).code());
  }

  @Test
  void who_prefers_protobuf_gets_it_of_built_in_types_and_otherwise_the_json_that_it_also_takes() {
    var call = FakeCall.accepting("application/vnd.kubernetes.protobuf,application/json");
    assertEquals(new ResponseFormat(Encoding.PROTOBUF, Form.WHOLE, false), ResponseFormat.ofBuiltIn(call));
    assertEquals(new ResponseFormat(Encoding.PROTOBUF, Form.WHOLE, false), ResponseFormat.ofError(call));
    assertEquals(new ResponseFormat(Encoding.JSON, Form.WHOLE, false), ResponseFormat.ofCustom(call));
    assertEquals(new ResponseFormat(Encoding.JSON, Form.WHOLE, false), ResponseFormat.of(call));
  }

  @Test
  void metadata_have_protobuf_whatever_the_type_and_tables_never() {
    var partial = "application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,"
        + "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    assertEquals(new ResponseFormat(Encoding.PROTOBUF, Form.METADATA, false),
        ResponseFormat.ofCustom(FakeCall.accepting(partial)));
    var table = "application/vnd.kubernetes.protobuf;as=Table;g=meta.k8s.io;v=v1," + TABLE;
    assertEquals(new ResponseFormat(Encoding.JSON, Form.TABLE, false),
        ResponseFormat.ofBuiltIn(FakeCall.accepting(table)));
  }

  @Test
  void the_heavier_clause_wins_over_the_earlier_one() {
    assertEquals(Encoding.YAML,
        ResponseFormat.of(FakeCall.accepting("application/json;q=0.5,application/yaml")).encoding());
  }

  @Test
  void metadata_alone_is_shown_to_who_asks_for_it() {
    var list = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";
    assertEquals(Form.METADATA, ResponseFormat.of(FakeCall.accepting(list)).form());
  }

  @Test
  void what_there_is_not_is_refused_with_what_there_is() {
    for (var accept : new String[] {"text/html", "application/vnd.kubernetes.protobuf", "application/cbor",
        "application/json;as=Table;v=v7;g=meta.k8s.io"}) {
      var refusal = assertThrows(Refusal.class, () -> ResponseFormat.of(FakeCall.accepting(accept)), accept);
      assertEquals(406, refusal.code());
    }
  }

  @Test
  void curl_is_a_person_unless_it_says_otherwise() {
    assertEquals(true, pretty("/", "curl/7.88.1"));
    assertEquals(false, pretty("/?pretty=false", "curl/7.88.1"));
    assertEquals(false, pretty("/", "kubectl/v1.32.5"));
    assertEquals(true, pretty("/?pretty=true", "kubectl/v1.32.5"));
  }

  private static boolean pretty(String target, String agent) {
    return ResponseFormat.of(new FakeCall("GET", target, Map.of("user-agent", agent), new byte[0])).pretty();
  }
}
