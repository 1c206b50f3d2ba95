package dev.keelson.localcluster.hub;

import dev.keelson.images.registry.Registry;
import dev.keelson.localcluster.machine.SavedSettings;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.serving.owner.OwnerQueries;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The main class of the forwarder process. It runs in the cluster's directory until it is killed. */
public final class HubMain {
  private static final int ETCD_PORT = 2379;
  private static final int API_PORT = 6443;

  private HubMain() {}

  /** Returns the command line without the directory. The needed jars come first, so the others are never opened. */
  public static List<String> command() {
    var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .sorted(Comparator.comparing(jar -> !jar.matches(".*/keelson-(localcluster|base|images|serving)-[^/]*")))
        .collect(Collectors.joining(File.pathSeparator));
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xms8m", "-Xmn4m", "-Xmx256m",
        "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-XX:+ExitOnOutOfMemoryError",
        "-XX:+UnlockDiagnosticVMOptions", "-XX:AsyncDeflationInterval=5000", "-cp", classPath, HubMain.class.getName());
  }

  public static void main(String[] args) {
    var directory = Path.of(args[0]);
    try {
      start(new Layout(directory, SavedSettings.read(directory).orElseThrow()));
    } catch (IOException failed) {
      System.err.println(failed.getMessage());
      System.exit(1);
    }
  }

  /** Opens the members' ports last, because {@code up} takes them as the sign of readiness. */
  private static void start(Layout layout) throws IOException {
    var addresses = layout.ipv4();
    var proxy = new RegistryProxy(layout.indexes().stream().map(addresses::node).collect(Collectors.toSet()),
        Files.readString(layout.file("registry.key")).strip(), layout.settings().get(Setting.REGISTRIES));
    Relay.listen(new InetSocketAddress(addresses.machine(), layout.proxyPort()), proxy::serve);
    if (!layout.hasDockerRegistry()) {
      Registry.start(new InetSocketAddress(addresses.machine(), layout.registryPort()), layout.file("images/loaded"),
          layout.samples(), proxy::reaches);
    }
    var forwarder = new Forwarder();
    var _ = OwnerQueries.serve(Path.of(Layout.STORE_ADMINS_SOCKET), new StoreClients(layout, forwarder));
    for (int i : layout.indexes()) {
      forwarder.forward(layout.clientPort(i), new InetSocketAddress(addresses.node(i), ETCD_PORT));
      forwarder.forward(layout.apiPort(i), new InetSocketAddress(addresses.node(i), API_PORT));
    }
  }
}
