package dev.keelson.orchestrator.generator.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GenerateTablesTest {
  private static final String SCHEMA = GenerateTables.RESOURCES + "/kube-schema.tsv";
  private static final String ENUMERATIONS = GenerateTables.RESOURCES + "/enumerations.tsv";
  private static final String UNSERVED = GenerateTables.SETTINGS + "/unserved-types.tsv";
  private static final String PACKAGES = GenerateTables.SETTINGS + "/packages.txt";
  private static final String OVERRIDES = GenerateTables.SETTINGS + "/overrides.txt";
  private static final String TYPES = "toys/types.go";
  private static final String SELECTION = """
      served toys/v1 toys
      built-in string int32 TypeMeta
      """;
  private static final String KITE = """
      // +genclient:nonNamespaced
      // +k8s:deepcopy-gen:interfaces=k8s.io/apimachinery/pkg/runtime.Object

      // A Kite flies.
      type Kite struct {
        TypeMeta `json:""`
        Tail     `json:",inline" protobuf:"bytes,1,opt"`
        // +required
        // Removed string `json:"removed"`

        // +optional
        // +default=3
        // +featureGate=Wind
        Size *int32 `json:"size,omitempty" protobuf:"varint,4,opt"` // in metres
        /*
          Draft string
        */
        // +listType=map
        // +listMapKey=color
        More  []Tail `json:"more" patchStrategy:"merge,retainKeys" patchMergeKey:"color" protobuf:"bytes,2,rep"`
        cache string
      }

      // +structType=atomic
      // +k8s:deepcopy-gen:interfaces=k8s.io/apimachinery/pkg/runtime.Object
      type Tail struct {
        // +required
        // +default=ref(Red)
        Color Color `json:"color,omitzero"`
      }

      // +enum
      type Color string

      const (
        Red   Color = "red" // the usual one
        Plain Color = ""
        Other       = "no color"
      )
      const Blue = Color("blue")
      """;

  private final Path root;

  GenerateTablesTest(@TempDir Path root) {
    this.root = root;
  }

  @BeforeEach
  void writeInputs() throws IOException {
    write(SCHEMA, "old\n");
    write(PACKAGES, SELECTION);
    write(OVERRIDES, "");
    write(TYPES, KITE);
  }

  @Test
  void tags_and_markers_become_columns() throws IOException {
    write("toys/types_test.go", "type Ignored string");
    assertEquals("""
        toys/v1|Kite|<inline>||||TypeMeta||
        toys/v1|Kite|<inline>|1|bytes||Tail||
        toys/v1|Kite|size|4|varint||*int32|oe|opt;default=3
        toys/v1|Kite|more|2|bytes|rep|[]Tail||listType=map;listMapKey=color;\
        patchStrategy=merge,retainKeys;patchMergeKey=color
        toys/v1|Tail|color||||Color|oz|req;default="red"
        ALIAS|toys/v1|Color|string
        KIND|toys/v1|Kite|cluster
        ATOMIC|toys/v1|Tail
        """, generate(SCHEMA));
  }

  @Test
  void enumerations_are_found_through_embedding_imports_and_aliases() throws IOException {
    write(PACKAGES, SELECTION + "served shop/v1 shop\nimport toys toys/v1");
    write("shop/types.go", """
        type Order struct {
          Paints []Paint          `json:"paints"`
          ByName map[string]Paint `json:"byName"`
          Label  Label            `json:"label"`
        }
        type Paint = toys.Color
        // +enum
        type Label string
        const Sale = Label(toys.Red)
        """);
    assertEquals("""
        shop/v1|Order|label|red,
        shop/v1|Order|paints|,blue,red,
        toys/v1|Kite|color|,blue,red,
        toys/v1|Tail|color|,blue,red,
        """, generate(ENUMERATIONS));
  }

  @Test
  void unserved_types_are_those_that_the_listed_ones_use() throws IOException {
    write(PACKAGES, SELECTION + "unserved wind/v1 wind+units Report");
    write("wind/types.go", """
        type Report struct {
          Gusts []units.Speed `json:"gusts,omitempty"`
          Other *other.Unused `json:"other"`
        }
        type Unused string
        """);
    write("units/types.go", "type Speed uint64");
    assertEquals("""
        wind/v1|Report|gusts||||[]Speed|oe|
        wind/v1|Report|other||||*other.Unused||
        ALIAS|wind/v1|Speed|int64
        """, generate(UNSERVED));
  }

  @Test
  void overrides_omit_fields_and_values() throws IOException {
    write(OVERRIDES, "# A reason.\nomit-field toys/v1 Kite size\nomit-value toys/v1 Tail color blue");
    assertFalse(generate(SCHEMA).contains("size"));
    assertEquals("toys/v1|Kite|color|,blue,red,\ntoys/v1|Tail|color|,red,\n", generate(ENUMERATIONS));
  }

  @Test
  void byte_order_marks_and_carriage_returns_change_nothing() throws IOException {
    var clean = generate(SCHEMA);
    for (var file : List.of(TYPES, PACKAGES, OVERRIDES)) {
      write(file, "\uFEFF" + Files.readString(root.resolve(file)).replace("\n", "\r\n"));
    }
    assertEquals(clean, generate(SCHEMA));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      type Color string | type (         | 33: cannot parse this type declaration
      type Color string | type Tail bool | 33: type Tail is declared twice
      Size *int32       | A, B int32     | 14: cannot parse this field
      *int32            | *units.Metres  | 14: unknown type units.Metres
      varint,4          | varint,x       | 14: the protobuf tag has no field number
      default=3         | default={}     | 14: unsupported +default={}
      ref(Red)          | ref(Pink)      | 29: cannot evaluate Pink
      blue              | blue,green     | 40: cannot evaluate
      */                | ''             | 15: the file ends before the closing */
      """)
  void unusable_go_is_reported_with_its_line(String good, String bad, String message) throws IOException {
    write(TYPES, KITE.replace(good, bad));
    assertFails("types.go:" + message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
    TYPES + "|type Kite struct {|types.go:1: the file ends before the closing }",
    TYPES + "|404: Not Found|toys: no Go types found",
    PACKAGES + "|''|no served package",
    PACKAGES + "|served toys/v1|packages.txt:1: the line is incomplete",
    PACKAGES + "|serve toys/v1 toys|packages.txt:1: expected served",
    PACKAGES + "|served toys/v1 games|games: no such directory",
    PACKAGES + "|served toys/v1 toys Ball|toys has no type Ball",
    OVERRIDES + "|omit-field Kite|overrides.txt:1: expected omit-field",
    OVERRIDES + "|omit-field toys/v1 Kite weight|overrides.txt:1: this override matches nothing"})
  void an_unusable_file_is_named(String file, String text, String message) throws IOException {
    write(file, text);
    assertFails(message);
  }

  @Test
  void a_missing_or_binary_file_is_named() throws IOException {
    Files.delete(root.resolve(OVERRIDES));
    assertFails("overrides.txt: no such file");
    Files.write(root.resolve(TYPES), new byte[] {-1, -2});
    assertFails("types.go: the file is not UTF-8");
  }

  @Test
  void no_table_changes_if_the_last_cannot_be_written() throws IOException {
    Files.createDirectory(root.resolve(UNSERVED + ".new"));
    assertThrows(IOException.class, () -> generate(SCHEMA));
    assertUnchanged();
  }

  private void assertFails(String expected) throws IOException {
    var message = assertThrows(BadInput.class, () -> generate(SCHEMA)).toString();
    assertTrue(message.contains(expected), message);
    assertUnchanged();
  }

  private void assertUnchanged() throws IOException {
    assertEquals("old\n", Files.readString(root.resolve(SCHEMA)));
    try (var files = Files.list(root.resolve(GenerateTables.RESOURCES))) {
      assertEquals(List.of(root.resolve(SCHEMA)), files.toList());
    }
  }

  private String generate(String table) throws IOException {
    GenerateTables.generate("1.99", root, root);
    return Files.readString(root.resolve(table)).replaceAll("(?m)^#.*\n", "").replace('\t', '|');
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }
}
