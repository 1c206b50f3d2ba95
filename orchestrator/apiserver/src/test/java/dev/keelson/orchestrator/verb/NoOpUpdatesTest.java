package dev.keelson.orchestrator.verb;

import static dev.keelson.orchestrator.verb.TestPipelines.object;
import static dev.keelson.orchestrator.verb.TestPipelines.resource;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NoOpUpdatesTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      rbac.authorization.k8s.io/v1 | roles | 'rules':%s | null | [] | true
      rbac.authorization.k8s.io/v1 | roles | 'rules':%s | null | [{}] | false
      rbac.authorization.k8s.io/v1 | roles | 'rules':[{'verbs':%s}] | ['get'] | ['get','list'] | false
      v1 | limitranges | 'spec':{'limits':%s} | null | [] | true
      v1 | nodes | 'status':{'images':[{'names':%s}]} | null | [] | true
      v1 | nodes | 'status':{'capacity':{'memory':%s}} | '1Ki' | '1024' | false
      v1 | pods | 'spec':{'affinity':%s} | null | {} | false
      v1 | pods | 'spec':%s | {} | {'priority':0} | false
      apps/v1 | controllerrevisions | 'data':{'a':%s} | null | [] | false
      """)
  void null_equals_only_an_empty_list_or_map_of_the_schema(
      String version, String plural, String fields, String one, String other, boolean unchanged) {
    var shape = resource(version, plural).shape();
    var left = object("{'metadata':{}," + fields.replace("%s", one) + "}");
    var right = object("{'metadata':{}," + fields.replace("%s", other) + "}");
    assertEquals(unchanged, NoOpUpdates.isNoOp(shape, left, right));
    assertEquals(unchanged, NoOpUpdates.isNoOp(shape, right, left));
  }

  @ParameterizedTest
  @CsvSource({"b a1, a1 b1, false", "a b1, a1 b1, true", "a1 b1, b1 a2, true", "a1 b1, a1 b2, true", "a1, b1, false"})
  void a_time_counts_only_if_it_is_the_first_of_its_entry_and_moves_it(String before, String after, boolean unchanged) {
    assertEquals(unchanged, NoOpUpdates.isNoOp(resource("v1", "services").shape(), managedBy(after),
        managedBy(before)));
  }

  /** Each word is a manager's letter and, if its entry has a time, the second. */
  private static ObjectNode managedBy(String managers) {
    var service = object("{}");
    var entries = service.putObject("metadata").putArray("managedFields");
    for (var word : managers.split(" ", -1)) {
      var entry = entries.addObject().put("manager", word.substring(0, 1)).put("operation", "Apply");
      if (word.length() > 1) {
        entry.put("time", "2026-01-01T00:00:0" + word.substring(1) + "Z");
      }
    }
    return service;
  }
}
