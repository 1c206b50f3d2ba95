package dev.keelson.orchestrator.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.fieldpath.KeyField;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.apply.typed.Changes;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class PartialUpdateTest {
  private static final List<PathElement> ELEMENTS = List.of(new PathElement.Name("a"), new PathElement.Name("b"),
      new PathElement.Key(List.of(new KeyField("name", TextNode.valueOf("c")))));

  private static FieldSet paths(Random random, int count) {
    var set = FieldSet.EMPTY;
    for (int i = 0; i < count; i++) {
      var path = new PathElement[1 + random.nextInt(3)];
      Arrays.setAll(path, _ -> ELEMENTS.get(random.nextInt(ELEMENTS.size())));
      set = set.union(FieldSet.path(path));
    }
    return set;
  }

  @Property(tries = 200)
  void its_entries_are_those_of_a_complete_update(@ForAll long seed) {
    var random = new Random(seed);
    var managers = new FieldManagers();
    managers.put(FieldManager.of("m0", Operation.APPLY, "v1", ""), new ManagerFields("v1", "", paths(random, 8)));
    var object = JsonNodeFactory.instance.objectNode();
    Entries.put(object, managers);
    for (int second = 10; second < 30 && !managers.isEmpty(); second++) {
      var now = "2026-01-01T00:00:" + second + "Z";
      var written = paths(random, random.nextInt(3));
      var changes = new Changes(written, paths(random, random.nextInt(2)).difference(written));
      var writer = new Writer("m" + random.nextInt(3), "v1", "");
      new Update(managers, now).update(_ -> changes, writer);
      var expected = JsonNodeFactory.instance.objectNode();
      expected.putObject("metadata");
      Entries.put(expected, managers);

      assertTrue(PartialUpdate.apply(object, Entries.in(FrozenTrees.freeze(object)), changes, writer, now));

      assertEquals(expected.toString(), object.toString());
    }
  }
}
