package dev.keelson.commands.why;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.GoQuote;
import dev.keelson.commands.addons.ClusterOptions;
import dev.keelson.commands.history.ObjectArgument;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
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

/** {@code keelson why}. */
@Command(
    name = "why",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Shows what is broken, why, and the last change before it began.",
    footer = {
        "",
        "By default, it acts on the cluster in $KUBECONFIG, or else on that of this server, or else on the local"
            + " cluster of \"keelson up\".",
        "",
        "Exit code: 0 no problems, 3 problems, 4 not ready yet or not fully checked, 1 could not check.",
        "",
        "Example: keelson why deployment/web -n shop"
    })
public final class WhyCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "KIND/NAME", arity = "0..2",
      description = "The object, as for kubectl get (default: all objects of the namespace).")
  private List<String> words = new ArrayList<>();

  @Option(names = {"-n", "--namespace"}, paramLabel = "NAME",
      description = "Namespace to check (default: that of the kubeconfig's context).")
  private @Nullable String namespace;

  @Option(names = {"-A", "--all-namespaces"}, description = "Check all namespaces, and cluster-scoped objects.")
  private boolean all;

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Output format: text or json (default: text).")
  private String format = "text";

  @Mixin
  private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws IOException {
    var command = requireNonNull(spec).commandLine();
    var object = ObjectArgument.parse(command, words);
    checkFlags(command);
    var file = cluster.kubeconfig(MachineLayout.SYSTEM, System.getenv());
    var chosen = namespace == null ? Kubeconfig.namespace(file) : namespace;
    try (var transport = HttpsTransport.withLongTimeouts(Kubeconfig.read(file), "keelson", Servers.LONG_TIMEOUT)) {
      var report = WhyReport.read(new RestClient(transport), object, all ? "" : chosen);
      var clusterFlags = cluster.flagsGiven() == 0 ? List.<String>of() : List.of("--kubeconfig", file.toString());
      command.getOut().print(
          format.equals("json") ? report.document().toPrettyString() + "\n" : WhyText.of(report, clusterFlags));
      command.getOut().flush();
      return report.health().exitCode;
    }
  }

  private void checkFlags(CommandLine command) {
    if (!List.of("text", "json").contains(format)) {
      throw new ParameterException(command, "--output must be text or json, not " + GoQuote.quote(format));
    }
    if (all && (namespace != null || !words.isEmpty())) {
      throw new ParameterException(command, "--all-namespaces cannot be combined with --namespace or an object");
    }
    if (namespace != null && !Names.labelErrors(namespace).isEmpty()) {
      throw new ParameterException(command, GoQuote.quote(namespace) + " is not a valid name for a namespace");
    }
    if (cluster.flagsGiven() > 1) {
      throw new ParameterException(command, "give either --kubeconfig or --dir");
    }
  }
}
