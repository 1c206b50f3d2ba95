package dev.keelson.agent.network.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TableRemovalTest {
  private static final String INPUT = "{'chain': {'name': 'INPUT', 'policy': 'accept'}}";
  private static final String FORWARD = "{'chain': {'name': 'FORWARD', 'policy': 'accept'}}";

  private static String unused(List<String> before, String... items) throws IOException {
    var listing = "{'nftables': [{'metainfo': {}}, {'table': {}}, " + String.join(", ", items) + "]}";
    return TableRemoval.deleteUnusedScript("ip filter", new ObjectMapper().readTree(listing.replace('\'', '"')),
        before);
  }

  @Test
  void a_new_table_without_effect_is_deleted() throws IOException {
    assertEquals("delete table ip filter\n", unused(List.of(), INPUT, FORWARD));
  }

  @Test
  void an_older_table_loses_only_its_new_chains() throws IOException {
    assertEquals("delete chain ip filter FORWARD\n", unused(List.of("ip filter", "ip filter INPUT"), INPUT, FORWARD));
  }

  @Test
  void rules_policies_and_chains_of_others_stay() throws IOException {
    assertEquals("", unused(List.of(), INPUT, "{'rule': {'chain': 'INPUT'}}"));
    assertEquals("", unused(List.of(), INPUT.replace("accept", "drop")));
    assertEquals("", unused(List.of(), "{'chain': {'name': 'DOCKER'}}"));
  }
}
