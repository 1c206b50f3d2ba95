package dev.keelson.acceptance.install;

import dev.keelson.acceptance.cluster.Program;

/** A server for guests, which runs on their network at 10.0.0.254, where nothing is emulated. */
final class OutsideServer implements AutoCloseable {
  private static final String KEELSON =
      "KEELSON_JAVA_HOME=%s '%s'".formatted(System.getProperty("java.home"), Program.keelson());

  private final Site site;
  private final Process process;

  /** Returns when it is ready. A guest must have booted, which creates the network. */
  OutsideServer(Site site, String flags) {
    this.site = site;
    this.process = site.outside().start(site.share().resolveSibling("server.log"), "bash", "-c",
        "cd '%s'; exec env %s server --advertise-address=10.0.0.254 --data-dir=$PWD/../server %s %s"
            .formatted(site.share(), KEELSON, "--write-kubeconfig=$PWD/admin.conf", flags));
    // A test run that is interrupted must not leave it behind.
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    kubectl(site).until("ok", "kubectl get --raw /readyz");
  }

  /** A shell outside the guests, with kubectl as administrator. The server's data is in {@code ../server}. */
  static Shell kubectl(Site site) {
    return site.outside().after("cd '%s'; export KUBECONFIG=$PWD/admin.conf KEELSON_NETWORK=10.0"
        .formatted(site.share()));
  }

  /** Returns the command line of {@code keelson} as administrator, for that shell. */
  static String keelson(String arguments) {
    return KEELSON + " " + arguments + " --kubeconfig=admin.conf";
  }

  void join(int guest, String flags) {
    var line = kubectl(site).succeeds(KEELSON + " token").strip();
    site.machine(guest).succeeds("keelson join %s --timeout=25m %s".formatted(line, flags));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
