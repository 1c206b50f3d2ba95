package dev.keelson.commands.history;

import static java.util.Objects.requireNonNull;

import dev.keelson.commands.addons.ClusterOptions;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Terminal;
import dev.keelson.setup.status.Servers;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code keelson history}. */
@Command(
    name = "history",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Shows who changed objects and when, and undoes changes.",
    footer = {
        "",
        "By default, it acts on the cluster in $KUBECONFIG, or else on that of this server, or else on the local"
            + " cluster of \"keelson up\".",
        "",
        "Examples:",
        "  keelson history -n shop",
        "  keelson history deployment/web --diff",
        "  keelson history deployment/web --undo",
        "  keelson history -n shop --undo --user=alice --since=30m"
    })
public final class HistoryCommand implements Callable<Integer> {
  @Spec
  private @Nullable CommandSpec spec;

  @Parameters(paramLabel = "KIND/NAME", arity = "0..*", hideParamSyntax = true,
      description = "The object, as for kubectl get; it may have been deleted (default: all in the namespace).")
  private List<String> words = new ArrayList<>();

  @Option(names = {"-n", "--namespace"}, paramLabel = "NAME",
      description = "Namespace (default: that of the kubeconfig's context).")
  private @Nullable String namespace;

  @Option(names = "--diff", description = "Show what each change did, as a unified diff.")
  private boolean diff;

  @Option(names = "--revision", paramLabel = "N",
      description = "Print this version as YAML; with --diff, show only this change; with --undo, undo it.")
  private @Nullable Long revision;

  @Option(names = "--from", paramLabel = "N",
      description = "Show the diff from this version to --revision, or else to the newest one.")
  private @Nullable Long from;

  @Option(names = "--limit", paramLabel = "N", defaultValue = "50",
      description = "Maximum number of versions to list, the newest ones (default: ${DEFAULT-VALUE}).")
  private int limit = 50;

  @Option(names = "--user", paramLabel = "NAME", description = "Without an object: only the changes by this user.")
  private @Nullable String user;

  @Option(names = "--since", paramLabel = "TIME",
      description = "Without an object: only the changes since an RFC 3339 time, or within a period such as 30m.")
  private @Nullable String since;

  @Option(names = "--undo", description = "Undo the object's newest change by a person, or all changes that --user"
      + " and --since select. Shows the diff and asks first.")
  private boolean undo;

  @Option(names = {"-y", "--yes"}, description = "Undo without asking.")
  private boolean yes;

  @Option(names = "--dry-run", description = "Show and check the undo, but change nothing.")
  private boolean dryRun;

  @Option(names = "--force", description = "Undo even where that overwrites later changes.")
  private boolean force;

  @Mixin
  private ClusterOptions cluster = new ClusterOptions();

  @Override
  public Integer call() throws IOException {
    var command = requireNonNull(spec).commandLine();
    var object = ObjectArgument.parse(command, words);
    checkFlags(object.isPresent());
    var period = since == null ? "" : HistoryClient.sinceParameter(since)
        .orElseThrow(() -> new ParameterException(command,
        "--since must be a time such as 2026-01-31T12:00:00Z, or a period of at least a second, such as 30m"));
    var file = cluster.kubeconfig(MachineLayout.SYSTEM, System.getenv());
    var out = command.getOut();
    try (var transport = HttpsTransport.withLongTimeouts(Kubeconfig.read(file), "keelson", Servers.LONG_TIMEOUT)) {
      var client = new RestClient(transport);
      var scope = namespace == null ? Kubeconfig.namespace(file) : namespace;
      var history = object.map(named -> ObjectHistory.of(client, named, scope));
      if (undo) {
        history.map(found -> Undo.ofChange(client, found.query(), Optional.ofNullable(revision), out))
            .orElseGet(() -> Undo.ofUser(client, scope, requireNonNull(user), period, out))
            .run(force, dryRun, question -> yes || Terminal.ask(question + " [y/N] ").matches("(?i)y|yes"));
      } else if (history.isPresent()) {
        print(new HistoryReport(history.get(), out), command.getErr());
      } else {
        new NamespaceReport(client, scope, out, command.getErr()).printTable(period, Optional.ofNullable(user), limit);
      }
    }
    return 0;
  }

  private void checkFlags(boolean hasObject) {
    boolean limited = requireNonNull(spec).commandLine().getParseResult().hasMatchedOption("--limit");
    refuseIf(limit < 1, "--limit must be at least 1");
    refuseIf(cluster.flagsGiven() > 1, "give either --kubeconfig or --dir");
    refuseIf(!undo && (yes || dryRun || force), "--yes, --dry-run and --force need --undo");
    refuseIf(undo && (diff || from != null || limited), "--undo cannot be combined with --diff, --from or --limit");
    refuseIf(hasObject && (user != null || since != null), "--user and --since cannot be combined with an object");
    refuseIf(!hasObject && (diff || from != null || revision != null),
        "--diff, --from and --revision need an object, such as deployment/web");
    refuseIf(!hasObject && undo && (user == null || since == null), "--undo needs an object, or --user and --since");
  }

  private void refuseIf(boolean wrong, String message) {
    if (wrong) {
      throw new ParameterException(requireNonNull(spec).commandLine(), message);
    }
  }

  private void print(HistoryReport report, PrintWriter err) {
    if (from != null) {
      report.printDiff(from, Optional.ofNullable(revision));
    } else if (revision != null && diff) {
      report.printChangeAt(revision);
    } else if (revision != null) {
      report.printYaml(revision);
    } else {
      if (report.count() > limit) {
        err.println("Showing the newest " + limit + " of " + report.count() + " versions; raise --limit for more.");
      }
      if (diff) {
        report.printChanges(limit);
      } else {
        report.printTable(limit);
      }
    }
  }
}
