package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.base.Causes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds at startup what an earlier agent may have mounted. Touches no mount point, whose server may be gone. */
final class Recovery {
  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  final List<Publication> publications = new ArrayList<>();
  final List<Staging> stagings = new ArrayList<>();
  final Set<VolumeId> attached = new HashSet<>();

  /** A lazy holder: a node without CSI volumes never loads it. */
  private static final class Format {
    static final ObjectMapper JSON = new ObjectMapper();

    private Format() {}
  }

  Recovery(Layout layout) throws IOException {
    for (var pod : OwnedFiles.entries(layout.pods())) {
      var uid = name(pod);
      for (var directory : OwnedFiles.entries(layout.fileSystems(uid))) {
        read(directory.resolve(Layout.RECORD))
            .ifPresent(volume -> publications.add(new Publication(uid, name(directory), volume, false)));
      }
      for (var link : OwnedFiles.entries(layout.deviceLinks(uid))) {
        read(layout.deviceRecord(name(link)))
            .ifPresent(volume -> publications.add(new Publication(uid, name(link), volume, true)));
      }
    }
    for (var driver : OwnedFiles.entries(layout.drivers())) {
      boolean block = driver.equals(layout.devices());
      for (var directory : OwnedFiles.entries(driver)) {
        read(block ? layout.deviceRecord(name(directory)) : directory.resolve(Layout.RECORD))
            .map(volume -> new Staging(volume, block ? name(directory) : ""))
            .filter(staging -> layout.record(staging).startsWith(directory)).ifPresent(stagings::add);
      }
    }
  }

  private Optional<VolumeId> read(Path file) {
    try {
      var record = Format.JSON.readTree(Files.readAllBytes(file));
      var volume = new VolumeId(record.path("driverName").asText(""), record.path("volumeHandle").asText(""));
      if (!volume.driver().matches("\\w[-.\\w]*") || volume.handle().isEmpty()) {
        throw new IOException("it has no valid driverName and volumeHandle");
      }
      if (!record.has(MountRecords.ATTACHED)) {
        return Optional.empty(); // written by a kubelet that shares the machine
      }
      if (record.path(MountRecords.ATTACHED).asBoolean()) {
        attached.add(volume);
      }
      return Optional.of(volume);
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException damaged) {
      LOG.warn("Failed to read {}; if its pod is gone, unmount the volume by hand: {}", file, Causes.of(damaged));
      return Optional.empty();
    }
  }

  private static String name(Path path) {
    return String.valueOf(path.getFileName());
  }
}
