package dev.keelson.orchestrator.generator.views;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class GenerateViewsTest {
  private static final String SCHEMA = """
      meta/v1|ObjectMeta|name||||string|oe
      apps/v1|Policy|kind||||string|oe
      apps/v1|Policy|metadata||||metav1.ObjectMeta|oe
      apps/v1|Policy|rules||||[]Rule|oe
      apps/v1|Rule|path||||string|
      apps/v1|Rule|default||||*int32|oe
      apps/v1|Rule|podIPs||||[]string|oe
      apps/v1|Rule|mode||||Mode|oe
      apps/v1|Rule|nested||||map[string]Rule|oe
      apps/v1|Options|force||||bool|oe
      ALIAS|apps/v1|Mode|string
      """;
  private static final String FURTHER = """
      config/v1|Settings|kind||||string|oe
      config/v1|Settings|metadata||||metav1.ObjectMeta|oe
      """;

  @TempDir private Path directory;

  @BeforeEach
  void generateAll() throws IOException {
    generate(FURTHER);
  }

  @Test
  void views_have_java_names() throws IOException {
    assertHas("types/apps/v1/Policy", "extends ApiObject", "\"policies\"", "ListView<Rule> rules()");
    assertHas("types/apps/v1/Rule", "String path()", "OptionalInt defaultValue()", "POD_IPS_FIELD", "Mode mode()");
    assertHas("types/apps/v1/Mode", "JSON_PATCH(\"JSONPatch\")", "ALL(\"*\")");
  }

  @Test
  void cursors_are_typed_and_avoid_the_names_of_inherited_methods() throws IOException {
    assertHas("rules/fields/apps/v1/PolicyField", "meta.v1.ObjectMetaField metadata()", "ListField<RuleField> rules()");
    assertHas("rules/fields/apps/v1/RuleField",
        "FieldValue pathField() { return at(\"path\"); }", "MapField<RuleField> nested()");
  }

  @Test
  void only_structs_in_the_kinds_of_the_first_table_have_cursors() {
    assertTrue(Files.exists(source("types/apps/v1/Options")));
    assertFalse(Files.exists(source("rules/fields/apps/v1/OptionsField")));
    assertTrue(Files.exists(source("types/config/v1/Settings")));
    assertFalse(Files.exists(source("rules/fields/config/v1/SettingsField")));
  }

  @Test
  void only_the_kinds_of_the_first_table_have_an_object_type() throws IOException {
    assertHas("types/apps/v1/Policy", "ObjectType<Policy> TYPE");
    assertFalse(Files.readString(source("types/config/v1/Settings")).contains("TYPE"));
  }

  @Test
  void a_second_run_deletes_stale_sources_and_touches_no_others() throws IOException {
    var foreign = Files.writeString(source("types/Foreign"), "class Foreign {}");
    var unchanged = Files.setLastModifiedTime(source("types/apps/v1/Rule"), FileTime.fromMillis(0));
    generate("");
    assertFalse(Files.exists(source("types/config/v1/Settings")));
    assertTrue(Files.exists(foreign));
    assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(unchanged));
  }

  private void generate(String further) throws IOException {
    GenerateViews.main(new String[] {directory.toString(), table("enumerations", "apps/v1|Rule|mode|JSONPatch,*"),
        table("schema", SCHEMA), table("further", further)});
  }

  private String table(String name, String rows) throws IOException {
    return Files.writeString(directory.resolve(name + ".tsv"), rows.replace('|', '\t')).toString();
  }

  private Path source(String name) {
    return directory.resolve("dev/keelson/orchestrator/" + name + ".java");
  }

  private void assertHas(String name, String... parts) throws IOException {
    var code = Files.readString(source(name));
    for (var part : parts) {
      assertTrue(code.contains(part), () -> part + " is missing in:\n" + code);
    }
  }
}
