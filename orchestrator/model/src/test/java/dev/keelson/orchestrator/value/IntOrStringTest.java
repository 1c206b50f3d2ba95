package dev.keelson.orchestrator.value;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.view.ValueType;
import java.math.RoundingMode;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class IntOrStringTest {
  @Test
  void only_a_percentage_is_scaled() {
    assertEquals(3, IntOrString.of("25%").scaled(10, RoundingMode.CEILING));
    assertEquals(2, IntOrString.of("25%").scaled(10, RoundingMode.FLOOR));
    assertEquals(7, IntOrString.of("7%").scaled(100, RoundingMode.CEILING));
    assertEquals(Integer.MAX_VALUE, IntOrString.of("100%").scaled(Integer.MAX_VALUE, RoundingMode.CEILING));
    assertEquals(25, IntOrString.of(25).scaled(10, RoundingMode.CEILING));
  }

  @Test
  void a_text_that_is_no_number_counts_as_zero() {
    assertEquals(80, IntOrString.of("80").intValue());
    assertEquals(0, IntOrString.of("http").intValue());
  }

  @Test
  void a_number_and_its_text_stay_distinct_in_a_tree() {
    Map.of("80", IntOrString.of(80), "'80'", IntOrString.of("80")).forEach((yaml, value) -> {
      assertEquals(value, ValueType.INT_OR_STRING.read(Yaml.node(yaml)));
      assertEquals(Yaml.node(yaml), ValueType.INT_OR_STRING.write(value));
      assertEquals("80", value.toString());
    });
  }
}
