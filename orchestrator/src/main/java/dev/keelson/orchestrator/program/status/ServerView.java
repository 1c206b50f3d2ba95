package dev.keelson.orchestrator.program.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;

/**
 * The members of a cluster as one server sees them.
 *
 * @param url at which the server has responded
 */
public record ServerView(String url, JsonNode status) {
  /** Whether a majority has just confirmed a read of this server. */
  public boolean hasQuorum() {
    return status.path("quorum").asBoolean();
  }

  /** The id of the server's own member. */
  public String self() {
    return status.path("self").asText();
  }

  public List<ClusterMember> members() {
    return status.path("members").valueStream().map(ClusterMember::new)
        .sorted(Comparator.comparing(ClusterMember::name)).toList();
  }
}
