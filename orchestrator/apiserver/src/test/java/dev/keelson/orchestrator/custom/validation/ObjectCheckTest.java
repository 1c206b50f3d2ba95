package dev.keelson.orchestrator.custom.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.apply.ManagedObject;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectCheckTest {
  @ParameterizedTest
  @CsvSource({"9223372036854775807, true", "2.0, true", "9223372036854775808, false", "-1e30, false", "1e16, false"})
  void an_integer_is_exact_in_64_bits(String number, boolean valid) {
    assertEquals(valid ? "" : "a", fields("{type: integer}", number));
    assertEquals(valid ? "" : "a", fields("{x-kubernetes-int-or-string: true}", number));
  }

  /** The fields that the errors name, for an object with one field. */
  private static String fields(String schema, String value) {
    return new ObjectCheck(Yaml.node("{type: object, properties: {a: " + schema + "}}"), Release.LATEST)
        .errors(ManagedObject.json("{a: " + value + "}"), MissingNode.getInstance()).stream().map(FieldError::path)
        .collect(Collectors.joining(" "));
  }
}
