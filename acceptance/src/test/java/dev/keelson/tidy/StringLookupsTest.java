package dev.keelson.tidy;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Code that knows the kind of an object uses its typed view, in which a misspelt field does not compile. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StringLookupsTest {
  private static final String EXEMPTIONS = "acceptance/src/test/resources/string-lookups.txt";

  /** Fixtures and the generator are not shipped. */
  private static final Pattern CHECKED = Pattern.compile(
      "(orchestrator(?!/fixtures/|/generator/)|agent|setup|localcluster)(/[^/]+)?/src/main/java/.*/[A-Z]\\w*\\.java");

  private final Sources sources = Sources.ofThisCheckout();
  private final List<StringLookup> lookups = sources.java()
      .filter(file -> CHECKED.matcher(sources.name(file)).matches())
      .flatMap(StringLookup::in)
      .toList();
  private final List<String> exemptions = Sources.lines(find(EXEMPTIONS)).stream()
      .filter(line -> !line.isBlank() && !line.startsWith("#"))
      .flatMap(StringLookupsTest::qualifiedNames)
      .toList();

  @Test
  void only_exempt_classes_name_fields_by_strings() {
    var places = lookups.stream()
        .filter(lookup -> exemptions.stream().noneMatch(name -> covers(name, lookup)))
        .map(lookup -> sources.name(lookup.file()) + ":" + lookup.line());
    assertEquals("", places.collect(joining("\n")), "use a typed view, such as Pod.of(tree).spec().nodeName(), or "
        + "ApiObject for any kind; if this JSON has no view, add the class to " + EXEMPTIONS);
  }

  @Test
  void every_exemption_is_needed() {
    var unused = exemptions.stream().filter(name -> lookups.stream().noneMatch(lookup -> covers(name, lookup)));
    assertEquals("", unused.collect(joining("\n")), "these have no string lookups: remove them from " + EXEMPTIONS);
  }

  @Test
  void planted_lookups_are_found_and_similar_calls_are_not() {
    var file = find("StringLookupsTest.java");
    var lines = Sources.lines(file);
    var planted = IntStream.rangeClosed(1, lines.size()).filter(line -> lines.get(line - 1).endsWith("// planted"));
    assertEquals(planted.boxed().toList(), StringLookup.in(file).map(StringLookup::line).toList());
  }

  /** Never runs. */
  static final class Sample {
    private static final String STATUS = "status";

    List<Object> calls(ObjectNode pod, Map<String, String> labels, String field) {
      labels.put("app", "web");
      pod.put("kind", "Pod"); // planted
      return List.of(
          pod.has(STATUS), // planted
          pod.valueStream().anyMatch(part -> part.hasNonNull("name")), // planted
          pod.path(field)
              .at("/containers/0") // planted
              .asText("none"));
    }
  }

  private Path find(String name) {
    return sources.all().filter(file -> file.endsWith(name)).findFirst().orElseThrow();
  }

  private static Stream<String> qualifiedNames(String line) {
    var words = Pattern.compile(":? +").splitAsStream(line).toList();
    return words.stream().skip(1).map(name -> "dev.keelson." + words.getFirst() + "." + name);
  }

  private static boolean covers(String exemption, StringLookup lookup) {
    var name = lookup.className();
    return exemption.equals(name) || exemption.equals(name.substring(0, name.lastIndexOf('.')) + ".*");
  }
}
