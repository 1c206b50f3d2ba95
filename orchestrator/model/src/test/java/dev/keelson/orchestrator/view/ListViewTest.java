package dev.keelson.orchestrator.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ListViewTest {
  @Test
  void changes_reach_the_tree_and_earlier_views() {
    var container = Container.of(Yaml.object("{args: [c, a, b]}"));
    var earlier = container.args();
    container.editArgs().add("d");
    container.editArgs().removeIf("b"::equals);
    container.editArgs().sort(Comparator.naturalOrder());
    assertEquals(Yaml.object("{args: [a, c, d]}"), container.json());
    assertEquals(List.of("a", "c", "d"), earlier);
    assertThrows(IndexOutOfBoundsException.class, () -> earlier.add(4, "e"));
  }

  @Test
  void an_absent_list_stays_absent() {
    var absent = Container.empty().args();
    assertThrows(IllegalStateException.class, () -> absent.add("a"));
    assertEquals(Yaml.object("{command: []}"), Container.empty().setArgs(absent).setCommand(List.of()).json());
  }

  @Test
  void a_setter_copies_the_list_with_its_unrecognized_items() {
    var source = ServiceSpec.of(Yaml.object("{ipFamilies: [IPv4, IPv9]}"));
    var target = ServiceSpec.empty().setIpFamilies(source.ipFamilies());
    source.editIpFamilies().clear();
    assertEquals(List.of(IPFamily.IPV4, IPFamily.UNRECOGNIZED), target.ipFamilies());
    assertEquals(List.of("IPv4", "IPv9"), target.ipFamilies().texts());
  }

  @Test
  void items_are_found_by_name_and_conditions_by_type() {
    var pod = Pod.of(Yaml.object("""
        spec: {containers: [{name: a, image: one}, {name: b, image: two}]}
        status: {conditions: [{type: Initialized, status: 'True'}, {type: Ready, status: Unknown}]}
        """));
    assertEquals(Optional.of("two"), pod.spec().containers().find("b").map(Container::image));
    assertEquals(Optional.empty(), pod.spec().containers().find("c"));
    assertTrue(pod.status().isTrue("Initialized"));
    assertFalse(pod.status().isTrue("Ready"));
    assertFalse(pod.status().isTrue("PodScheduled"));
  }
}
