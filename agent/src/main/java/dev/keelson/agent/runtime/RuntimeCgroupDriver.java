package dev.keelson.agent.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.cgroup.CgroupDriver;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.RuntimeConfigResponse;
import java.util.Optional;

/** Queries the cgroup driver of a container runtime. */
public final class RuntimeCgroupDriver {
  private RuntimeCgroupDriver() {}

  /** Returns empty if the runtime does not report its driver. */
  public static Optional<CgroupDriver> of(Cri cri) throws CriFailure {
    var config = cri.runtimeConfig().filter(RuntimeConfigResponse::hasLinux);
    if (config.isEmpty()) {
      return ofContainerd(cri.verboseStatus().getInfoOrDefault("config", "{}"));
    }
    return switch (config.get().getLinux().getCgroupDriver()) {
      case SYSTEMD -> Optional.of(CgroupDriver.SYSTEMD);
      case CGROUPFS -> Optional.of(CgroupDriver.CGROUPFS);
      case UNRECOGNIZED -> Optional.empty();
    };
  }

  /** containerd 1.x has no RuntimeConfig call, but its verbose status contains its configuration. */
  private static Optional<CgroupDriver> ofContainerd(String json) {
    try {
      var config = new ObjectMapper().readTree(json);
      var handler = config.at("/containerd/runtimes").path(config.at("/containerd/defaultRuntimeName").asText());
      if (handler.isMissingNode()) {
        return Optional.empty();
      }
      boolean systemd = handler.at("/options/SystemdCgroup").asBoolean() || config.path("systemdCgroup").asBoolean();
      return Optional.of(systemd ? CgroupDriver.SYSTEMD : CgroupDriver.CGROUPFS);
    } catch (JsonProcessingException _) {
      return Optional.empty(); // another runtime may use this key for anything
    }
  }
}
