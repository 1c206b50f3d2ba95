package dev.keelson.orchestrator.view;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MapViewTest {
  @Test
  void changes_reach_the_tree_and_earlier_views() {
    var metadata = ObjectMeta.of(Yaml.object("{labels: {d: one, c: two, b: three}}"));
    var earlier = metadata.labels();
    metadata.editLabels().put("a", "four");
    metadata.editLabels().remove("b");
    metadata.editLabels().keySet().removeIf("c"::equals);
    assertEquals(Yaml.object("{labels: {d: one, a: four}}"), metadata.json());
    assertEquals(List.of("d", "a"), List.copyOf(earlier.keySet()));
  }

  @Test
  void an_absent_map_stays_absent() {
    var absent = ResourceRequirements.empty().limits();
    assertEquals(Optional.empty(), absent.find("cpu"));
    assertEquals(Quantity.ZERO, absent.getOrZero("cpu"));
    assertThrows(IllegalStateException.class, () -> absent.put("cpu", Quantity.ZERO));
    assertEquals("{}", ResourceRequirements.empty().setLimits(absent).toString());
  }

  @Test
  void a_setter_copies_the_map_as_it_is_written() {
    var resources = ResourceRequirements.of(Yaml.object("{limits: {cpu: '0.5'}}"));
    resources.setRequests(resources.limits()).editLimits().clear();
    assertEquals(Map.of("cpu", "0.5"), resources.requests().texts());
    assertEquals("500m", resources.requests().getOrZero("cpu").text());
  }

  @Test
  void bytes_are_written_in_base64() {
    var secret = Secret.empty().setData(Map.of("k", new byte[] {1, 2, 3}));
    assertEquals(Yaml.object("{data: {k: AQID}}"), secret.json());
    assertArrayEquals(new byte[] {1, 2, 3}, secret.data().getOrZero("k"));
  }
}
