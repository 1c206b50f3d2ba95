package dev.keelson.agent.runtime.containerd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * The configuration of containerd.
 *
 * @param root the directory for persistent data, such as images and layers
 * @param state the directory for the socket and other data that a reboot deletes
 * @param networks the directory of CNI configurations
 * @param pauseImage the image of the process that holds a pod's namespaces
 * @param ociRuntime the program that creates containers, such as runc
 * @param hosts the settings for registries
 * @param plugins the directory of the CNI plugins
 * @param systemdCgroup whether systemd creates the cgroups of containers
 */
public record ContainerdConfig(Path root, Path state, Path networks, String pauseImage, String ociRuntime,
    RegistryHosts hosts, Path plugins, boolean systemdCgroup, DropIns dropIns) {
  /** Uses the standard directory of CNI plugins and the cgroupfs driver. */
  public ContainerdConfig(
      Path root, Path state, Path networks, String pauseImage, String ociRuntime, RegistryHosts hosts) {
    this(root, state, networks, pauseImage, ociRuntime, hosts, CniPlugins.STANDARD, false, DropIns.NONE);
  }

  public ContainerdConfig withPlugins(Path directory) {
    return new ContainerdConfig(
        root, state, networks, pauseImage, ociRuntime, hosts, directory, systemdCgroup, dropIns);
  }

  public ContainerdConfig withSystemdCgroup(boolean systemd) {
    return new ContainerdConfig(root, state, networks, pauseImage, ociRuntime, hosts, plugins, systemd, dropIns);
  }

  /** Adds drop-ins, and runs the installed containerd to check them. An error names the invalid file. */
  public ContainerdConfig withDropIns(DropIns added) throws IOException, InterruptedException {
    added.check(base(true), this);
    return new ContainerdConfig(root, state, networks, pauseImage, ociRuntime, hosts, plugins, systemdCgroup, added);
  }

  public Path socket() {
    return state.resolve("containerd.sock");
  }

  Path registries() {
    return root.resolve("registries");
  }

  /**
   * Returns the configuration file, in the form that both 1.x and 2.x read.
   *
   * @param mayLowerOomScore whether containers may get a lower OOM score than this process
   */
  String toml(boolean mayLowerOomScore) {
    return dropIns.applyTo(base(mayLowerOomScore), systemdCgroup);
  }

  /**
   * NRI is off because 2.x would take its socket from the machine's containerd. Local pulls make 2.1 use mirrors and
   * logins as 1.x does. CDI is off by default in 1.7, and unknown to 1.6. A containerd that starts kills the
   * containers of a shim that misses the timeouts, and the defaults of 5 and 2 s are too short for a busy machine.
   */
  private String base(boolean mayLowerOomScore) {
    return """
        version = 2
        root = %s
        state = %s
        [grpc]
          address = %s
        [timeouts]
          "io.containerd.timeout.shim.load" = "1m0s"
          "io.containerd.timeout.task.state" = "10s"
        [plugins."io.containerd.internal.v1.opt"]
          path = %s
        [plugins."io.containerd.nri.v1.nri"]
          disable = true
        [plugins."io.containerd.cri.v1.images"]
          use_local_image_pull = true
        [plugins."io.containerd.grpc.v1.cri"]
          sandbox_image = %s
          restrict_oom_score_adj = %s
          enable_cdi = true
          stream_server_address = "127.0.0.1"
          stream_server_port = "0"
        [plugins."io.containerd.grpc.v1.cri".registry]
          config_path = %s
        [plugins."io.containerd.grpc.v1.cri".cni]
          bin_dir = %s
          conf_dir = %s
        [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
          runtime_type = "io.containerd.runc.v2"
        [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
          SystemdCgroup = %s
          BinaryName = %s
        """.formatted(quoted(root), quoted(state), quoted(socket()), quoted(root.resolve("opt")), quoted(pauseImage),
        !mayLowerOomScore, quoted(registries()), quoted(plugins), quoted(networks), systemdCgroup, quoted(ociRuntime))
        + logins();
  }

  /** containerd sends each login to its own host only, also for the pause image, unless a pull brings credentials. */
  private String logins() {
    var text = new StringBuilder();
    new TreeMap<>(hosts.registries().logins()).forEach((host, login) -> {
      if (login.bearerToken().isEmpty()) {
        text.append("""
            [plugins."io.containerd.grpc.v1.cri".registry.configs.%s.auth]
              username = %s
              password = %s
              identitytoken = %s
            """.formatted(quoted(host), quoted(login.username()), quoted(login.password()),
            quoted(login.identityToken())));
      }
    });
    return text.toString();
  }

  static String quoted(Object text) {
    var quoted = new StringBuilder("\"");
    text.toString().chars().forEach(each -> quoted.append(each == '"' || each == '\\' ? "\\" + (char) each
        : Character.isISOControl(each) ? "\\u%04x".formatted(each) : String.valueOf((char) each)));
    return quoted.append('"').toString();
  }
}
