package dev.keelson.agent.runtime.container;

import dev.keelson.agent.pod.environment.HostsFile;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.volume.MountPoint;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.MountPropagationMode;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.TerminationMessagePolicy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/** The files that every container gets besides its volumes: {@code /etc/hosts} and the termination message. */
final class PodFiles {
  /** The limit of a termination message (kubelet's MaxContainerTerminationMessageLength). */
  private static final int MESSAGE_BYTES_MAX = 4_096;

  private static final Path HOSTS = Path.of("/etc/hosts");
  private static final String MESSAGE_PATH = "/dev/termination-log";

  private final RuntimeSettings settings;

  PodFiles(RuntimeSettings settings) {
    this.settings = settings;
  }

  List<MountPoint> mounts(Pod pod, Container container, int attempt, List<String> addresses) throws IOException {
    var mounts = new ArrayList<MountPoint>();
    if (container.volumeMounts().stream().noneMatch(mount -> mount.mountPath().equals(HOSTS.toString()))) {
      var hosts = Files.createDirectories(directory(pod)).resolve("etc-hosts");
      // The node's file may be in any encoding. ISO 8859-1 passes its bytes through, and the rest is ASCII.
      var nodeHosts = Files.exists(HOSTS) ? Files.readString(HOSTS, StandardCharsets.ISO_8859_1) : "";
      Files.write(hosts, HostsFile.text(pod, addresses, settings.domain(), nodeHosts)
          .getBytes(StandardCharsets.ISO_8859_1));
      Files.setPosixFilePermissions(hosts, PosixFilePermissions.fromString("rw-r--r--"));
      mounts.add(mount(HOSTS.toString(), hosts));
    }
    var message = messageFile(pod, container.name(), attempt);
    Files.createDirectories(message.getParent());
    // Messages count as ephemeral storage, and those of older attempts are never read again.
    Files.deleteIfExists(messageFile(pod, container.name(), attempt - 2));
    Files.write(message, new byte[0]);
    // The container may run as any user, and has to write to it.
    Files.setPosixFilePermissions(message, PosixFilePermissions.fromString("rw-rw-rw-"));
    var path = container.hasTerminationMessagePath() ? container.terminationMessagePath() : MESSAGE_PATH;
    mounts.add(mount(path, message));
    return mounts;
  }

  private static MountPoint mount(String path, Path file) {
    return new MountPoint(path, file.toString(), false, false, MountPropagationMode.NONE);
  }

  private Path directory(Pod pod) {
    return settings.pods().resolve(pod.uid());
  }

  private Path messageFile(Pod pod, String container, int attempt) {
    return directory(pod).resolve("containers").resolve(container).resolve(Integer.toString(attempt));
  }

  /** Returns the container's termination message, or with {@code FallbackToLogsOnError} the end of its log. */
  String terminationMessage(Pod pod, Container container, ContainerStatus status) {
    var text = tail(messageFile(pod, status.getMetadata().getName(), status.getMetadata().getAttempt()));
    boolean log = container.terminationMessagePolicy() == TerminationMessagePolicy.FALLBACK_TO_LOGS_ON_ERROR;
    if (text.isEmpty() && log && status.getExitCode() != 0) {
      return LogTail.read(Path.of(status.getLogPath()));
    }
    return text.isEmpty() ? status.getMessage() : text;
  }

  /** Reads only the end of the file, because a container can make it arbitrarily large. */
  private static String tail(Path message) {
    try (var file = Files.newByteChannel(message, StandardOpenOption.READ)) {
      var buffer = ByteBuffer.allocate(MESSAGE_BYTES_MAX);
      file.position(Math.max(0, file.size() - MESSAGE_BYTES_MAX));
      while (buffer.hasRemaining() && file.read(buffer) >= 0) { }
      return new String(buffer.array(), 0, buffer.position(), StandardCharsets.UTF_8);
    } catch (IOException absent) {
      return "";
    }
  }
}
