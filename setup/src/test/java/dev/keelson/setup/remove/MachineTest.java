package dev.keelson.setup.remove;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MachineTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static ClusterMember member(String name, int host, boolean responds) {
    var entry = JSON.createObjectNode().put("id", "a" + host).put("name", name);
    entry.putArray("peerURLs").add("https://10.0.0." + host + ":2380");
    if (responds) {
      entry.putObject("report");
    }
    return new ClusterMember(entry);
  }

  private static Node node(String name, int host) {
    var node = JSON.createObjectNode();
    node.putObject("metadata").put("name", name);
    node.withArray("/status/addresses").addObject().put("address", "10.0.0." + host);
    return Node.of(node);
  }

  private static String refusal(String name, ClusterMember... members) {
    try {
      Machine.find(name, List.of(), List.of(members)).checkQuorum(List.of(members));
      return "";
    } catch (UserError refused) {
      return String.valueOf(refused.getMessage());
    }
  }

  @Test
  void a_node_and_a_member_of_different_names_are_linked_by_their_address() {
    var nodes = List.of(node("node1", 1), node("node2", 2));
    var members = List.of(member("m1", 1, true), member("", 2, false));
    var first = new Machine(Optional.of(nodes.getFirst()), Optional.of(members.getFirst()));
    for (var name : List.of("node1", "m1", "a1")) {
      assertEquals(first, Machine.find(name, nodes, members));
    }
    assertEquals(Optional.of(members.getLast()), Machine.find("node2", nodes, members).member());
  }

  @Test
  void a_stale_node_does_not_take_the_server_that_has_its_address_now() {
    var nodes = List.of(node("old", 1), node("m1", 1));
    assertEquals(Optional.empty(), Machine.find("old", nodes, List.of(member("m1", 1, true))).member());
  }

  @Test
  void an_ambiguous_name_asks_for_an_id() {
    assertTrue(refusal("default", member("default", 1, true), member("default", 2, true)).contains("a2 (10.0.0.2)"));
  }

  @Test
  void the_rest_must_be_a_working_majority() {
    var members = new ClusterMember[] {member("m1", 1, true), member("m2", 2, true), member("m3", 3, false)};
    assertEquals("", refusal("m3", members));
    assertEquals("without m1 the cluster would lose its quorum, because m3 does not respond; start or remove m3 first",
        refusal("m1", members));
    assertEquals("", refusal("m1", members[0], members[1]));
  }

  @Test
  void the_last_server_stays_beside_a_witness() {
    var witness = member("w", 3, true);
    ((ObjectNode) witness.entry()).put("witness", true);
    assertTrue(refusal("m1", member("m1", 1, true), witness).startsWith("m1 is the last server"));
    assertEquals("", refusal("w", member("m1", 1, true), witness));
    assertEquals("", refusal("m2", member("m1", 1, true), member("m2", 2, false), witness));
  }

  @Test
  void the_last_voter_stays_even_beside_a_learner() {
    var learner = member("m2", 2, true);
    ((ObjectNode) learner.entry()).put("learner", true);
    assertTrue(refusal("m1", member("m1", 1, true), learner).startsWith("m1 is the last server"));
    assertEquals("", refusal("m2", member("m1", 1, true), learner));
  }
}
