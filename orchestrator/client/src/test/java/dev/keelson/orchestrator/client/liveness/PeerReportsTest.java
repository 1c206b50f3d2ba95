package dev.keelson.orchestrator.client.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerReportsTest {
  /** Each word is a node, with the nodes that it cannot reach. A ! marks it as not Ready, a ? as an older agent. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      one of three                | a:c b:c c:ab                  | c
      which cannot report         | a:c b:c c:                    | c
      one path                    | a:c b: c:a                    | ''
      a node that only complains  | a: b: c:ab                    | ''
      one of two                  | a:b b:a                       | ''
      everything                  | a:bc b:ac c:ab                | ''
      an even split               | a:cd b:cd c:ab d:ab           | ''
      a minority                  | a:de b:de c:de d:abc e:abc    | de
      one, and a further path     | a:bd b:ad c:d d:abc           | d
      the same among five         | a:be b:ae c:e d:e e:abcd      | e
      half of the nodes           | a:cd b:cd c:abd d:abc         | ''
      everything, with one silent | a:bcd b:acd c:abd d:          | ''
      a node that is down         | a:c b:c !c:                   | ''
      the report of one that is   | a:c !b:c c:a                  | ''
      a report of a former agent  | a:c ?b:c c:a                  | ''
      two down and one cut off    | a:c b:c c:ab !d: !e:          | c
      """)
  void a_node_is_isolated_if_most_others_agree(String what, String cluster, String isolated) {
    var nodes = Stream.of(cluster.split(" ", -1)).map(word -> {
      var node = node(word.substring(word.indexOf(':') - 1, word.indexOf(':')), !word.startsWith("!"));
      node.editMetadata().editAnnotations()
          .put(PeerReports.UNREACHABLE, String.join(",", word.substring(word.indexOf(':') + 1).split("", -1)));
      node.editStatus().editNodeInfo().setKubeletVersion(word.startsWith("?") ? "v1" : "v2");
      return node;
    }).toList();
    assertEquals(isolated, String.join("", PeerReports.isolated(nodes)), what);
  }

  @ParameterizedTest
  @CsvSource({"3, 2", "17, 16", "500, 16"})
  void every_node_has_as_many_observers_as_neighbours(int size, long expected) {
    var nodes = IntStream.range(0, size).mapToObj(i -> node("node-" + i, true)).toList();
    var observers = nodes.stream().flatMap(node -> PeerReports.neighbours(node.name(), nodes).stream())
        .collect(Collectors.groupingBy(Node::name, Collectors.counting()));
    assertEquals(Collections.nCopies(size, expected), List.copyOf(observers.values()));
  }

  @Test
  void a_large_cluster_that_splits_evenly_has_no_isolated_node() {
    var nodes = IntStream.range(0, 100).mapToObj(i -> node(i % 2 + "-" + i, true)).toList();
    for (var node : nodes) {
      node.editMetadata().editAnnotations().put(PeerReports.UNREACHABLE, PeerReports.neighbours(node.name(), nodes)
          .stream().map(Node::name).filter(name -> name.charAt(0) != node.name().charAt(0))
          .collect(Collectors.joining(",")));
    }
    assertEquals(Set.of(), PeerReports.isolated(nodes));
  }

  @Test
  void a_node_takes_no_part_after_a_boot_or_behind_nat() {
    var booted = node("a", true);
    booted.editStatus().editNodeInfo().setBootID("new");
    var remote = node("b", true);
    remote.editMetadata().editAnnotations().put(NodeIps.BEHIND_NAT, "203.0.113.1");
    assertEquals(List.of("c"), Stream.of(booted, remote, node("c", true)).filter(PeerReports::takesPart)
        .map(Node::name).toList());
  }

  private static Node node(String name, boolean ready) {
    var node = Node.create();
    node.editMetadata().setName(name).editAnnotations().put(PeerReports.LISTENING, "v2/");
    node.editStatus().editNodeInfo().setKubeletVersion("v2");
    node.editStatus().editConditions().add(NodeCondition.empty().setType("Ready").setStatus(ready ? "True" : "False"));
    return node;
  }
}
