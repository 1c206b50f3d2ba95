package dev.keelson.orchestrator.measure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Decision;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import org.junit.jupiter.api.Test;

final class NodeUsageHandlerTest {
  private static final String SAMPLE = "{\"time\":\"then\",\"usageNanoCores\":1,\"workingSetBytes\":2}";
  private static final String SUMMARY =
      "{\"node\":{\"cpu\":{\"time\":\"now\",\"usageNanoCores\":3},\"memory\":{\"workingSetBytes\":4}}}";

  private static JsonNode samples(NodeUsageHandler.Agents agents) {
    var summaries = new NodeSummaries(_ -> SUMMARY.getBytes(UTF_8), InstantSource.fixed(Instant.EPOCH));
    return new NodeUsageHandler(agents, summaries, new Access(_ -> Decision.allow(""))).read(User.ANONYMOUS, "n")
        .path("samples");
  }

  @Test
  void an_agents_samples_are_passed_on_up_to_a_limit() {
    var page = "{\"samples\":[" + String.join(",", Collections.nCopies(1_000, SAMPLE)) + "]}";
    var samples = samples(_ -> page.getBytes(UTF_8));
    assertEquals(240, samples.size());
    assertEquals(SAMPLE, samples.path(0).toString());
  }

  @Test
  void an_earlier_agent_yields_its_current_usage() {
    assertEquals("[{\"time\":\"now\",\"usageNanoCores\":3,\"workingSetBytes\":4}]", samples(_ -> {
      throw new IOException("bad status: 404");
    }).toString());
  }
}
