package dev.keelson.agent.pod;

import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import java.util.List;
import java.util.Optional;

/** The identity of a container's first process, as the runtime reports it. */
public record ContainerUser(long uid, long gid, List<Long> supplementalGroups) {
  public ContainerUser {
    supplementalGroups = List.copyOf(supplementalGroups);
  }

  static Optional<ContainerUser> in(ContainerStatus status) {
    return status.user().linux().toOptional()
        .map(user -> new ContainerUser(user.uid(), user.gid(), user.supplementalGroups()));
  }

  public void addTo(ContainerStatus status) {
    status.editUser().editLinux().setUid(uid).setGid(gid).setSupplementalGroups(supplementalGroups).omitEmpty();
  }
}
