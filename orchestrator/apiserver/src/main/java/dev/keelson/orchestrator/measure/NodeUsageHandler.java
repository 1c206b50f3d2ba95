package dev.keelson.orchestrator.measure;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authz.Access;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a node's CPU and memory usage of the last hour. Its agent keeps the samples, so servers poll nothing. */
public final class NodeUsageHandler {
  public static final String PATH = "/keelson/v1/node-usage";
  private static final Logger LOG = LoggerFactory.getLogger(NodeUsageHandler.class);
  private static final ObjectMapper JSON = new ObjectMapper();
  /** Twice as many as agents keep. */
  private static final int SAMPLES_MAX = 240;

  private final Agents agents;
  private final NodeSummaries summaries;
  private final Access access;

  /** Fetches a node's usage history. */
  @FunctionalInterface
  public interface Agents {
    /** Reads {@code /stats/history} from a node's agent, with a short timeout. */
    byte[] history(String node) throws IOException;
  }

  public NodeUsageHandler(Agents agents, NodeSummaries summaries, Access access) {
    this.agents = agents;
    this.summaries = summaries;
    this.access = access;
  }

  public void handle(ApiCall call) {
    var body = read(call.user(), call.query().text("node"));
    call.replyBytes(200, "application/json", body.toString().getBytes(StandardCharsets.UTF_8));
  }

  /** If the agent has no history, its current usage is the only sample. If it does not respond, there is none. */
  ObjectNode read(User user, String node) {
    access.require(Attributes.ofResource(user, "list", ResourceMetrics.VERSION.group(), "nodes", "", ""));
    if (node.isEmpty() || node.contains("/")) {
      throw Refusals.badRequest("the parameter \"node\" must be the name of a node");
    }
    var body = JSON.createObjectNode();
    var samples = body.putArray("samples");
    try {
      JSON.readTree(agents.history(node)).path("samples").valueStream().limit(SAMPLES_MAX)
          .forEach(sample -> samples.addObject().put("time", sample.path("time").asText())
              .put("usageNanoCores", sample.path("usageNanoCores").asLong())
              .put("workingSetBytes", sample.path("workingSetBytes").asLong()));
    } catch (IOException unavailable) {
      LOG.debug("Failed to fetch the usage history of node {}", node, unavailable);
    } catch (Refusal refused) {
      if (refused.code() == 404) {
        throw refused;
      }
      return body; // The node has no address or no port, like a hollow node.
    }
    if (samples.isEmpty()) {
      summaries.of(List.of(node)).values().forEach(current -> samples.addObject().put("time", current.time())
          .put("usageNanoCores", current.node().nanoCores()).put("workingSetBytes", current.node().bytes()));
    }
    return body;
  }
}
