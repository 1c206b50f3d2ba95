package dev.keelson.setup.support;

import dev.keelson.setup.machine.Unit;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the logs and the state of this machine. None of them needs a running server. */
final class MachineParts {
  private static final int LOG_LINES = 20_000;
  private static final int KERNEL_LINES = 2_000;
  /** The start of an audit event, in either format. */
  private static final Pattern AUDIT_EVENT = Pattern.compile("\"apiVersion\":\"audit\\.k8s\\.io/| AUDIT: id=\"");
  /** After the journal's time and host: a line of systemd, or of the server's logger in either format. */
  private static final Pattern LOG_LINE = Pattern.compile("\\S+ \\S+ (?:systemd\\[1]: |\\S+: "
      + "(?:\\{\"level\":\"[a-z]+\",\"ts\":\"|[\\dT:.-]+Z\\s+(?:debug|info|warn|error)\\s))");

  interface Commands {
    /** Returns the command's output, even if it fails, limited by {@link Part#head}. */
    String output(List<String> words) throws IOException, InterruptedException;
  }

  private MachineParts() {}

  /** @param auditsToJournal whether the server's audit log is its standard output */
  static List<Part> of(Installation installation, boolean auditsToJournal, Commands commands) {
    var parts = new ArrayList<Part>();
    for (var unit : Unit.values()) {
      parts.add(new Part("logs/" + unit.fileName().replace(".service", ".log"), () -> {
        var text = journal(commands, "--unit=" + unit.fileName(), LOG_LINES);
        // The journal also has the events from before a change of the setting.
        return unit == Unit.SERVER && (auditsToJournal || AUDIT_EVENT.matcher(text).find()) ? logLines(text) : text;
      }));
    }
    parts.add(new Part("logs/keelson-upgrade.log", () -> journal(commands, "--unit=keelson-upgrade", LOG_LINES)));
    parts.add(new Part("logs/kernel.log", () -> journal(commands, "_TRANSPORT=kernel", KERNEL_LINES)));
    var containerd = installation.agentData().resolve("containerd.log");
    if (Files.exists(containerd)) {
      parts.add(new Part("logs/containerd.log", () -> tail(containerd)));
    }
    var data = Stream.of(installation.serverData(), installation.agentData()).filter(Files::exists)
        .map(Path::toString).toList();
    // Not "systemctl status" or "ps": they print command lines, also those of containers.
    parts.add(part(commands, "units", "systemctl show --property=Id,UnitFileState,ActiveState,SubState,Result,"
        + "NRestarts,ExecMainStatus,ActiveEnterTimestamp,MemoryCurrent,DropInPaths",
        Stream.of(Unit.values()).map(Unit::fileName).toList()));
    parts.add(part(commands, "system", "cat /etc/os-release /proc/version /proc/uptime /proc/loadavg /proc/meminfo",
        List.of()));
    parts.add(part(commands, "disks", "df --output=source,fstype,size,avail,pcent,ipcent,target -h /", data));
    // No sizes, because reading them blocks if an NFS server is dead. No options, because they can contain passwords.
    parts.add(part(commands, "mounts", "findmnt --kernel --list --notruncate --output=TARGET,FSTYPE,PROPAGATION",
        List.of()));
    parts.add(part(commands, "addresses", "ip address", List.of()));
    parts.add(part(commands, "routes", "ip route show table all", List.of()));
    return parts;
  }

  private static Part part(Commands commands, String name, String command, List<String> arguments) {
    var words = Stream.concat(Stream.of(command.split(" ", -1)), arguments.stream()).toList();
    return new Part("machine/" + name + ".txt", () -> commands.output(words));
  }

  /** Reads from the newest line, so that the size limit drops the oldest. */
  private static String journal(Commands commands, String match, int lines) throws IOException, InterruptedException {
    var newestFirst = commands.output(List.of("journalctl", "--no-pager", "--all", "--output=short-iso", "--utc",
        "--reverse", "--lines=" + lines, match));
    return newestFirst.lines().toList().reversed().stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  /** Keeps only recognized log lines: audit events can contain Secrets, and journald splits them unrecognizably. */
  private static String logLines(String journal) {
    return journal.lines().map(line -> line + "\n")
        .filter(line -> line.equals(Part.TRUNCATION_NOTE) || LOG_LINE.matcher(line).lookingAt())
        .collect(Collectors.joining("", "[only log lines: this journal also has the audit log]\n", ""));
  }

  private static String tail(Path file) throws IOException {
    try (var channel = Files.newByteChannel(file)) {
      long start = Math.max(0, channel.size() - Part.SIZE_MAX);
      var bytes = Channels.newInputStream(channel.position(start)).readNBytes(Part.SIZE_MAX);
      var text = new String(bytes, StandardCharsets.UTF_8);
      return start == 0 ? text : Part.TRUNCATION_NOTE + text.substring(text.indexOf('\n') + 1);
    }
  }
}
