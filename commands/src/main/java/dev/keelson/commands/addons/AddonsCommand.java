package dev.keelson.commands.addons;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.setup.addons.Addon;
import dev.keelson.setup.addons.ClusterAddon;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson addons} and its subcommands. */
@Command(
    name = "addons",
    mixinStandardHelpOptions = true,
    description = "Lists, enables and disables optional components, such as an image registry.",
    footer = {
        "",
        "By default, it acts on the cluster in $KUBECONFIG, or else on that of this server, or else on the local"
            + " cluster of \"keelson up\".",
        "",
        "Example: sudo keelson addons enable registry"
    })
public final class AddonsCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Mixin
  private ClusterOptions cluster = new ClusterOptions();

  /** The arguments of enable and disable. */
  static final class Change {
    @Parameters(paramLabel = "NAME", description = "Name of the add-on, as \"keelson addons list\" shows it.")
    private String name = "";

    @Option(names = "--timeout", paramLabel = "TIME", defaultValue = "5m", converter = DurationConverter.class,
        description = "How long to wait for the add-on's pods (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;
  }

  @Override
  public Integer call() throws IOException {
    list(new ClusterOptions());
    return 0;
  }

  @Command(name = "list", aliases = "ls", mixinStandardHelpOptions = true,
      description = "Lists the add-ons with their status and the images that they need (the default command).")
  void list(@Mixin ClusterOptions own) throws IOException {
    int width = Addon.ALL.stream().mapToInt(addon -> String.join(",", addon.images()).length()).max().orElseThrow();
    var row = "%-12s %-21s %-" + (width + 2) + "s %s";
    var rows = new ArrayList<>(List.of(row.formatted("NAME", "STATUS", "IMAGES", "DESCRIPTION")));
    try (var transport = connect(own)) {
      for (var addon : Addon.ALL) {
        var status = switch (clusterAddon(transport, addon).state()) {
          case DISABLED -> "disabled";
          case DISABLED_WITH_DATA -> "disabled, data kept";
          case NOT_READY -> "not ready";
          case ENABLED -> "enabled";
          case FROM_DIRECTORY -> "manifests directory";
        };
        rows.add(row.formatted(addon.name(), status, String.join(",", addon.images()), addon.description()));
      }
    }
    rows.forEach(this::print);
  }

  @Command(name = "enable", mixinStandardHelpOptions = true,
      description = "Installs or updates an add-on, and waits until it is ready.")
  void enable(@Mixin Change change, @Mixin ClusterOptions own) throws IOException, InterruptedException {
    var addon = Addon.named(change.name);
    try (var transport = connect(own)) {
      var leftOut = clusterAddon(transport, addon).enable(change.timeout);
      print("Enabled " + addon.name() + " in the namespace " + addon.namespace() + ".\n" + addon.usage());
      if (!leftOut.isEmpty()) {
        print("Left out, because the cluster does not serve their kinds: "
            + leftOut.stream().map(ObjectId::toString).collect(joining(", "))
            + ". To add them, install their CRDs and run the command again.");
      }
    }
  }

  @Command(name = "disable", mixinStandardHelpOptions = true,
      description = "Removes an add-on. Its data is kept unless --wipe is given.")
  void disable(@Mixin Change change, @Mixin ClusterOptions own,
      @Option(names = "--wipe", description = "Also delete the add-on's data and its namespace.") boolean wipe)
      throws IOException, InterruptedException {
    var addon = Addon.named(change.name);
    try (var transport = connect(own)) {
      var installed = clusterAddon(transport, addon);
      installed.disable(wipe, change.timeout);
      print("Disabled " + addon.name() + "." + (installed.state() == ClusterAddon.State.DISABLED_WITH_DATA
          ? " Its data is kept; \"keelson addons disable " + addon.name() + " --wipe\" deletes it." : ""));
    }
  }

  @Command(name = "images", mixinStandardHelpOptions = true,
      description = "Prints the images that add-ons need, one on each line. Needs no cluster.")
  void images(@Parameters(paramLabel = "NAME", arity = "0..*", description = "Add-ons (default: all).")
      @Nullable List<String> names) {
    var addons = names == null ? Addon.ALL : names.stream().map(Addon::named).toList();
    addons.stream().flatMap(addon -> addon.images().stream()).distinct().forEach(this::print);
  }

  @Command(name = "manifest", mixinStandardHelpOptions = true,
      description = "Prints the manifest of an add-on, to edit it and put it into the manifests directory. Needs no"
          + " cluster.")
  void manifest(@Parameters(paramLabel = "NAME", description = "Name of the add-on.") String name) {
    command().getOut().print(Addon.named(name).manifest());
    command().getOut().flush();
  }

  /** The flags may come before or after the subcommand. */
  private HttpsTransport connect(ClusterOptions own) throws IOException {
    if (cluster.flagsGiven() + own.flagsGiven() > 1) {
      throw new ParameterException(command(), "give either one --kubeconfig or one --dir");
    }
    var file = (own.flagsGiven() > 0 ? own : cluster).kubeconfig(MachineLayout.SYSTEM, System.getenv());
    return HttpsTransport.withLongTimeouts(Kubeconfig.read(file), "keelson", Servers.LONG_TIMEOUT);
  }

  private static ClusterAddon clusterAddon(HttpsTransport transport, Addon addon) {
    return new ClusterAddon(addon, new RestClient(transport), SystemTime.CLOCK);
  }

  private void print(String line) {
    command().getOut().println(line);
  }

  private CommandLine command() {
    return requireNonNull(spec).commandLine();
  }
}
