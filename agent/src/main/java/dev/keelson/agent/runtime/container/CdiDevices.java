package dev.keelson.agent.runtime.container;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.device.CdiSpecs;
import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.runtime.config.CdiEdits;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.CDIDevice;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import java.util.List;
import java.util.regex.Pattern;

/** Adds CDI devices to a container. A runtime without CDI would ignore their names, and start it without them. */
record CdiDevices(Cri cri, CdiSpecs specs) {
  /** The versions of containerd that do not read CRI's field. */
  private static final Pattern TOO_OLD = Pattern.compile("v?1\\.([0-6]\\.|7\\.[01](?!\\d))");

  ContainerConfig add(List<String> names, ContainerConfig config) throws DeviceFailure, CriFailure {
    if (names.isEmpty()) {
      return config;
    }
    var edited = config.toBuilder();
    if (isSupported(cri.version(), cri.verboseStatus())) {
      names.forEach(name -> edited.addCDIDevices(CDIDevice.newBuilder().setName(name)));
    } else {
      for (var edits : specs.edits(names)) {
        CdiEdits.apply(edits, edited);
      }
    }
    return edited.build();
  }

  /** CRI has no call for this. CDI is off by default in containerd 1.7, on in 2, and always on in CRI-O. */
  static boolean isSupported(VersionResponse runtime, StatusResponse status) {
    if (!runtime.getRuntimeName().equals("containerd")) {
      return true;
    }
    try {
      return !TOO_OLD.matcher(runtime.getRuntimeVersion()).lookingAt()
          && new ObjectMapper().readTree(status.getInfoOrDefault("config", "{}")).path("enableCDI")
              .asBoolean(!runtime.getRuntimeVersion().matches("v?1\\..*"));
    } catch (JsonProcessingException unknown) {
      return false;
    }
  }
}
