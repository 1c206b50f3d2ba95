package dev.keelson.localcluster.lab;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The {@code minikube} of {@code keelson lab}: minikube's commands, carried out by those of {@code keelson}. */
@Command(name = "minikube", description = "Runs minikube's commands on Keelson's local cluster. This is not minikube.")
public final class Minikube implements Runnable {
  /** minikube's exit code of {@code status} when host, cluster and Kubernetes are all stopped. */
  private static final int STOPPED = 7;
  private static final String DASHBOARD = "kubernetes-dashboard";
  private static final String MONITORING = "monitoring";

  @Spec
  private @Nullable CommandSpec spec;

  @SuppressWarnings("UnusedVariable") // picocli prints the help
  @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, description = "Show this help.")
  private boolean help;

  private final Path directory;
  private final ToIntFunction<List<String>> keelson;

  private Minikube(Path directory, ToIntFunction<List<String>> keelson) {
    this.directory = directory;
    this.keelson = keelson;
  }

  /** Returns the command line, or empty outside a lab. {@code keelson} runs a subcommand and returns its exit code. */
  public static Optional<CommandLine> commandLine(Map<String, String> environment,
      ToIntFunction<List<String>> keelson) {
    return Optional.ofNullable(environment.get(LabShell.VARIABLE)).filter(value -> !value.isEmpty()).map(value -> {
      var minikube = new CommandLine(new Minikube(Path.of(value), keelson)).setExpandAtFiles(false);
      requireNonNull(minikube.getSubcommands().get("ssh")).setStopAtPositional(true);
      requireNonNull(minikube.getSubcommands().get("addons")).setUnmatchedOptionsArePositionalParams(true);
      return minikube;
    });
  }

  @Override
  public void run() {
    requireNonNull(spec).commandLine().usage(out());
  }

  @Command(name = "start", description = "Starts the cluster (keelson up with the flags of the lab).")
  void start(@Mixin StartFlags flags,
      @Option(names = {"--driver", "--vm-driver", "--cpus", "--memory", "--disk-size", "--container-runtime",
          "--kubernetes-version"}, hidden = true) @Nullable List<String> ignored) throws IOException {
    if (ignored != null) {
      err().println("warning: flags for the driver, resources, runtime and version have no effect: the nodes share"
          + " this machine, and run Keelson with containerd");
    }
    flags.start(directory, err());
    out().println("Done. kubectl now uses the local cluster.");
  }

  @Command(name = "status", description = "Shows the state of each node.")
  int status() throws IOException {
    var api = new ClusterApi(cluster());
    var nodes = api.cluster().nodes();
    boolean allRun = true;
    for (int i = 0; i < nodes.size(); i++) {
      var node = nodes.get(i);
      boolean serves = node.isRunning() && api.isReady(i);
      boolean isReady = serves && api.list(Node.TYPE, i).stream().anyMatch(each -> isReady(each, node));
      out().printf("%s%ntype: Control Plane%nhost: %s%nkubelet: %s%napiserver: %s%n%n", node.name(),
          state(node.isRunning()), node.isRunning() && !serves ? "Unknown" : state(isReady), state(serves));
      allRun &= isReady;
    }
    return allRun ? 0 : STOPPED;
  }

  private static boolean isReady(Node object, LocalCluster.Node node) {
    return object.name().equals(node.name()) && object.status().isTrue("Ready");
  }

  private static String state(boolean runs) {
    return runs ? "Running" : "Stopped";
  }

  @Command(name = "ssh", description = "Opens a shell, or runs a command, in a node (keelson ssh).")
  int ssh(@Mixin NodeFlag node,
      @Parameters(paramLabel = "COMMAND", description = "Command for the node's shell.") @Nullable List<String> words) {
    var command = new ArrayList<>(List.of("ssh", "--dir=" + cluster().directory(), node.name()));
    if (words != null) {
      command.addAll(List.of("--", "bash", "-c", String.join(" ", words))); // as ssh does
    }
    return keelson.applyAsInt(command);
  }

  @Command(name = "ip", description = "Prints the IP address of a node (keelson ip).")
  int ip(@Mixin NodeFlag node) {
    return keelson.applyAsInt(List.of("ip", "--dir=" + cluster().directory(), node.name()));
  }

  @Command(name = "stop", description = "Stops the cluster, and keeps its data (keelson down).")
  int stop() {
    return keelson.applyAsInt(List.of("down", "--dir=" + directory));
  }

  @Command(name = "delete", description = "Stops the cluster, and deletes its data (keelson down --wipe).")
  int delete() {
    return keelson.applyAsInt(List.of("down", "--wipe", "--dir=" + directory));
  }

  @Command(name = "version", description = "Prints the version of Keelson.")
  int version() {
    out().print("minikube version: provided by ");
    out().flush();
    return keelson.applyAsInt(List.of("version"));
  }

  @Command(name = "addons", customSynopsis = "minikube addons [list | enable NAME | disable NAME | open NAME]",
      description = "Lists, enables and disables add-ons (keelson addons).")
  int addons(@Parameters(hidden = true) @Nullable List<String> given) throws IOException {
    var words = given == null ? List.of("list")
        : given.stream().map(word -> word.equals("heapster") ? MONITORING : word).toList();
    if (words.size() == 2 && words.getLast().equals("metrics-server")) {
      var builtIn = "resource metrics are built in and have no web page: use \"kubectl top nodes\" and \"kubectl top"
          + " pods\"";
      if (!words.getFirst().equals("enable")) {
        throw new UserError("cannot " + String.join(" ", words) + ", because " + builtIn);
      }
      out().println(words.getLast() + " is not needed, because " + builtIn);
      return 0;
    }
    if (words.size() == 2 && words.getFirst().equals("open")) {
      open(words.getLast());
      return 0;
    }
    var command = new ArrayList<>(List.of("addons"));
    command.addAll(words);
    command.add("--dir=" + cluster().directory());
    return keelson.applyAsInt(command);
  }

  private void open(String addon) throws IOException {
    if (addon.equals("logging")) {
      throw new UserError("the search page of logging has no address of its own: run \"kubectl -n keelson-logging"
          + " port-forward deploy/store 8080\", and open http://localhost:8080");
    }
    var service = addon.equals(MONITORING) ? find("keelson-" + MONITORING, "prometheus") : findInAnyNamespace(addon);
    var found = service.orElseThrow(() -> new UserError("there is no Service for \"" + addon
        + "\": enable the add-on first; \"minikube addons list\" shows the names"));
    if (addon.equals(MONITORING)) {
      urls(found, false).forEach(url -> out().println(url + "/user/"));
    } else {
      printUrls(found, false);
    }
  }

  @Command(name = "dashboard", description = "Prints a one-time link to the web console (keelson console), or the URL"
      + " of the Kubernetes dashboard if you have installed it.")
  int dashboard(@Mixin UrlFlag url) throws IOException {
    var installed = findInAnyNamespace(DASHBOARD);
    if (installed.isEmpty()) {
      var where = "--dir=" + cluster().directory();
      return keelson.applyAsInt(url.isBare ? List.of("console", where, "--url") : List.of("console", where));
    }
    printUrls(installed.get(), false);
    url.printHint(err());
    return 0;
  }

  @Command(name = "service", description = "Prints the URLs of a Service, or with \"list\" of all Services.")
  void service(@Parameters(paramLabel = "NAME", description = "Name of the Service, or list.") String name,
      @Option(names = {"-n", "--namespace"}, paramLabel = "NAMESPACE",
          description = "Namespace of the Service (default: default; for list: all).") @Nullable String namespace,
      @Option(names = "--https", description = "Print https URLs.") boolean https,
      @Mixin UrlFlag url) throws IOException {
    if (name.equals("list")) {
      var services = new ClusterApi(cluster()).list(Service.TYPE);
      var row = "%-16s %-24s %s%n";
      out().printf(row, "NAMESPACE", "NAME", "URL");
      services.stream().filter(each -> namespace == null || each.namespace().equals(namespace)).forEach(each ->
          out().printf(row, each.namespace(), each.name(), String.join(" ", urls(each, https))));
      return;
    }
    var wanted = namespace == null ? "default" : namespace;
    printUrls(find(wanted, name)
        .orElseThrow(() -> new UserError("there is no Service \"" + name + "\" in the namespace " + wanted
            + ": \"minikube service list\" shows all, and -n selects a namespace")), https);
    url.printHint(err());
  }

  private Optional<Service> find(String namespace, String name) throws IOException {
    return new ClusterApi(cluster()).list(Service.TYPE).stream()
        .filter(service -> service.namespace().equals(namespace) && service.name().equals(name))
        .findFirst();
  }

  private Optional<Service> findInAnyNamespace(String name) throws IOException {
    return new ClusterApi(cluster()).list(Service.TYPE).stream()
        .filter(service -> service.name().equals(name)).findFirst();
  }

  private void printUrls(Service service, boolean https) {
    var urls = urls(service, https);
    if (urls.isEmpty()) {
      throw new UserError("the Service \"" + service.name() + "\" has no cluster IP or no TCP port: use"
          + " \"kubectl port-forward\" to reach one of its pods");
    }
    urls.forEach(out()::println);
  }

  private List<String> urls(Service service, boolean https) {
    return ServiceUrls.of(service, ClusterApi.firstRunning(cluster().nodes()).address(), https);
  }

  private LocalCluster cluster() {
    return LocalCluster.find(Optional.of(directory))
        .orElseThrow(() -> new UserError("there is no cluster yet: create it with \"minikube start\""));
  }

  private PrintWriter out() {
    return requireNonNull(spec).commandLine().getOut();
  }

  private PrintWriter err() {
    return requireNonNull(spec).commandLine().getErr();
  }

  static final class NodeFlag {
    @Option(names = {"-n", "--node"}, paramLabel = "NODE", description = "Name or number of the node (default: node1).")
    private String name = "node1";

    /** minikube calls its nodes minikube, minikube-m02 and minikube-m03, or m01 to m03 for short. */
    String name() {
      return name.equals("minikube") ? "node1" : name.replaceFirst("^(minikube-)?m0", "node");
    }
  }

  static final class UrlFlag {
    @Option(names = "--url", description = "Print only the URL.")
    private boolean isBare;

    /** minikube would start a browser, which should not run as root. */
    void printHint(PrintWriter terminal) {
      if (!isBare) {
        terminal.println("Open this address in a browser on this machine.");
      }
    }
  }
}
