package dev.keelson.agent.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tells a machine from a container, which must leave the kernel's machine-wide devices alone. */
public final class HostNamespaces {
  /** The kernel gives the machine's own PID namespace a fixed number. */
  private static final String HOST_PID_NAMESPACE = "pid:[4026531836]";
  private static final List<String> CONTAINER_MARKS =
      List.of(".dockerenv", "run/.containerenv", "run/systemd/container", "run/keelson-local-node");

  private HostNamespaces() {}

  /** Whether this process is in the machine's own namespaces. */
  public static boolean areOwn(Path root) {
    try {
      return CONTAINER_MARKS.stream().map(root::resolve).noneMatch(Files::exists)
          && Files.readSymbolicLink(root.resolve("proc/self/ns/pid")).toString().equals(HOST_PID_NAMESPACE)
          && Files.readSymbolicLink(root.resolve("proc/self/ns/net"))
              .equals(Files.readSymbolicLink(root.resolve("proc/1/ns/net")));
    } catch (IOException _) {
      return false;
    }
  }
}
