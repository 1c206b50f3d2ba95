package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The members of a cluster as one server sees them.
 *
 * @param url the URL at which the server has responded
 */
public record ServerView(String url, JsonNode status) {
  /** Whether a majority has just confirmed a read of this server. */
  public boolean hasQuorum() {
    return status.path("quorum").asBoolean();
  }

  /** Whether the read was not confirmed in time, although a majority follows a leader that responds. */
  public boolean isSlow() {
    var voters = members().stream().filter(member -> !member.isLearner()).toList();
    return !hasQuorum() && voters.stream().filter(ClusterMember::responds).anyMatch(leader -> voters.stream()
        .filter(voter -> voter.report().path("leader").asText().equals(leader.id())).count() > voters.size() / 2);
  }

  /** Why {@link #hasQuorum} is false. */
  public String quorumProblem() {
    return isSlow() ? "the cluster has a leader, but a read timed out" : "the cluster has no quorum";
  }

  /** The id of the server's own member. */
  public String self() {
    return status.path("self").asText();
  }

  /** The responding server that has applied the most entries, if that is more than this member has. */
  public Optional<String> serverAheadOf(String id) {
    ToLongFunction<ClusterMember> applied = member -> member.report().path("appliedIndex").asLong(-1);
    var own = members().stream().filter(member -> member.id().equals(id)).mapToLong(applied).findAny().orElse(-1);
    return members().stream().filter(member -> own >= 0 && member.isVotingServer() && applied.applyAsLong(member) > own)
        .max(Comparator.comparingLong(applied)).map(ClusterMember::name);
  }

  public List<ClusterMember> members() {
    return status.path("members").valueStream().map(ClusterMember::new)
        .sorted(Comparator.comparing(ClusterMember::name)).toList();
  }
}
