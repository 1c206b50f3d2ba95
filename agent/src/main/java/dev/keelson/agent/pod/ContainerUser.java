package dev.keelson.agent.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** The identity of a container's first process, as the runtime reports it. */
public record ContainerUser(long uid, long gid, List<Long> supplementalGroups) {
  public ContainerUser {
    supplementalGroups = List.copyOf(supplementalGroups);
  }

  /** Reads it from a container's status. */
  static Optional<ContainerUser> in(JsonNode status) {
    return Optional.of(status.at("/user/linux")).filter(JsonNode::isObject).map(user -> new ContainerUser(
        user.path("uid").asLong(), user.path("gid").asLong(),
        user.path("supplementalGroups").valueStream().map(JsonNode::asLong).toList()));
  }

  /** Adds it to a container's status. */
  public void addTo(ObjectNode status) {
    var user = status.putObject("user").putObject("linux").put("uid", uid).put("gid", gid);
    supplementalGroups.forEach(group -> user.withArrayProperty("supplementalGroups").add(group));
  }
}
