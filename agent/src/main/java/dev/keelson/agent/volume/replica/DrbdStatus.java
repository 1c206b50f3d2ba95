package dev.keelson.agent.volume.replica;

import dev.keelson.orchestrator.replication.DrbdState;
import dev.keelson.orchestrator.replication.DrbdState.Connection;
import dev.keelson.orchestrator.replication.DrbdState.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One device in {@code /proc/drbd}, which shows all parts of its state at one moment.
 *
 * @param behindBytes the blocks that are known to differ from the peer's
 */
record DrbdStatus(DrbdState state, long behindBytes) {
  static final DrbdStatus DETACHED = new DrbdStatus(DrbdState.DETACHED, 0);

  private static final Path FILE = Path.of("/proc/drbd");
  private static final Pattern DEVICE = Pattern.compile(
      "(?m)^ *(\\d+): cs:(?:Unconfigured|(\\w+) ro:(\\w+)/(\\w+) ds:(\\w+)/(\\w+) . (.).*\\n.* oos:(\\d+))");
  private static final Set<String> NOT_CONNECTED = Set.of("Disconnecting", "Unconnected", "Timeout", "BrokenPipe",
      "NetworkFailure", "ProtocolError", "TearDown", "WFConnection", "WFReportParams");

  /** Returns the devices by their minor numbers. */
  static Map<Integer, DrbdStatus> read() throws IOException {
    return Files.exists(FILE) ? parse(Files.readString(FILE)) : Map.of();
  }

  static Map<Integer, DrbdStatus> parse(String text) {
    return DEVICE.matcher(text).results().collect(Collectors.toMap(device -> Integer.parseInt(device.group(1)),
        device -> device.group(2) == null ? DETACHED : of(device)));
  }

  private static DrbdStatus of(MatchResult device) {
    var connection = device.group(2).equals("StandAlone") ? Connection.STAND_ALONE
        : NOT_CONNECTED.contains(device.group(2)) ? Connection.CONNECTING : Connection.CONNECTED;
    return new DrbdStatus(new DrbdState(device.group(3).equals("Primary"), disk(device.group(5)), connection,
        device.group(4).equals("Primary"), disk(device.group(6)), device.group(7).equals("s")),
        Long.parseLong(device.group(8)) << 10);
  }

  private static Disk disk(String name) {
    return switch (name) {
      case "Diskless", "Failed" -> Disk.DISKLESS;
      case "Inconsistent" -> Disk.INCONSISTENT;
      case "Outdated" -> Disk.OUTDATED;
      case "Consistent" -> Disk.CONSISTENT;
      case "UpToDate" -> Disk.UP_TO_DATE;
      default -> Disk.UNKNOWN;
    };
  }
}
