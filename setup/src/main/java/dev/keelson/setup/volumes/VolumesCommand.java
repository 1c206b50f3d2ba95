package dev.keelson.setup.volumes;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.restore.volume.BackupSelector;
import dev.keelson.orchestrator.operations.restore.volume.ClaimBackups;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.operations.volume.ReplicaMover;
import dev.keelson.orchestrator.operations.volume.ReplicatedClaim;
import dev.keelson.orchestrator.operations.volume.Transfers;
import dev.keelson.orchestrator.operations.volume.VolumeMover;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.serving.log.Logs;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code keelson volumes}: manages local volumes. A subclass in another module supplies the local cluster. */
@Command(
    name = "volumes",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    subcommands = RestoreVolumeCommand.class,
    description = {
        "Lists, moves and restores local and replicated volumes.",
        "Without a subcommand, it lists their claims with node, size, use and last backup, and all other copies of"
            + " their data."
    },
    footer = {"", "Example: sudo keelson volumes move shop/data-db-0 worker-2"})
public abstract class VolumesCommand implements Callable<Integer> {
  static final String CLAIM_HELP = "The claim, as NAMESPACE/NAME, or NAME in the namespace default.";
  private static final Duration PROMOTION_TIMEOUT = Duration.ofMinutes(2);

  @Spec
  private @Nullable CommandSpec spec;

  @Option(names = "--kubeconfig", paramLabel = "FILE", scope = ScopeType.INHERIT,
      description = "Path to an administrator's kubeconfig file (default: that of this server, or else of \"keelson"
          + " up\", or else $KUBECONFIG).")
  private @Nullable Path kubeconfig;

  @Option(names = {"-o", "--output"}, paramLabel = "FORMAT",
      description = "Format of the list: text or json (default: text).")
  private String format = "text";

  @FunctionalInterface
  interface Work {
    void run(RestClient client) throws IOException, InterruptedException;
  }

  /** The cluster of {@code keelson up}, if there is one. */
  protected abstract Optional<Target.Kubeconfigs> localCluster();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!List.of("text", "json").contains(format)) {
      throw new ParameterException(command(), "--output must be text or json, not '" + format + "'");
    }
    connect(client -> {
      var listing = Listing.read(client);
      print(format.equals("json") ? RecordJson.write(listing).toPrettyString() : listing.text());
    });
    return 0;
  }

  @Command(name = "backups", mixinStandardHelpOptions = true,
      description = "Lists the backups of a claim, the newest first, and then those of deleted claims of its name.")
  void backups(@Parameters(paramLabel = "CLAIM", description = CLAIM_HELP) String claim)
      throws IOException, InterruptedException {
    var key = claim(claim, "default");
    run(client -> print(Listing.text(ClaimBackups.read(client, key))));
  }

  @Command(name = "password", mixinStandardHelpOptions = true,
      description = "Prints the password of the restic repository with a claim's newest backup.")
  void password(@Parameters(paramLabel = "CLAIM", description = CLAIM_HELP) String claim,
      @Option(names = "--snapshot", paramLabel = "ID", description = "Use the repository of this snapshot (default:"
          + " that of the first one in \"keelson volumes backups\").") @Nullable String snapshot)
      throws IOException, InterruptedException {
    var key = claim(claim, "default");
    run(client -> {
      var backups = ClaimBackups.read(client, key);
      var record = snapshot == null ? backups.records().getFirst() : backups.choose(snapshot(snapshot));
      print(new Catalog(client).password(record.volume()));
    });
  }

  @Command(name = "move", mixinStandardHelpOptions = true, description = {
      "Moves a claim's data to another node.",
      "Copies while the pods run, stops them for the last pass, and starts them there. Their other local claims move"
          + " too. Of a replicated claim, it moves one copy, and stops no pod. If the command is interrupted, the move"
          + " continues; run it again to follow it."})
  void move(@Parameters(paramLabel = "CLAIM", description = CLAIM_HELP) String claim,
      @Parameters(paramLabel = "NODE", description = "The node that gets the data.") String node,
      @Option(names = "--from", paramLabel = "NODE", description = "The node that gives up its copy of a replicated"
          + " claim (default: the one that is not the primary).") @Nullable String from,
      @Option(names = "--replicate",
          description = "Convert the local claims to replicated ones, with a second copy on another node.")
      boolean replicates) throws IOException, InterruptedException {
    var key = claim(claim, "default");
    var target = node(node);
    if (replicates && from != null) {
      throw new ParameterException(command(), "--from moves a copy, and --replicate converts a claim; give only one");
    }
    run(client -> {
      var replicated = new ReplicatedClaim(client, key);
      var settled = replicated.settledReplicas();
      if (settled.isPresent()) {
        var mover = new ReplicaMover(client, key, this::print);
        if (replicates) {
          mover.requireCopyOn(target, settled.get());
        } else {
          mover.start(from == null ? "" : node(from), target);
        }
        var _ = mover.follow(Wait.forever());
        print(key + " has current copies on " + String.join(" and ", replicated.replicas().nodesForPods()));
      } else if (from != null) {
        throw new UserError("--from is only for replicated claims, and " + key + " is none");
      } else if (replicates) {
        new VolumeMover(client, this::print).replicate(key, target);
      } else {
        new VolumeMover(client, this::print).move(key, target);
      }
    });
  }

  @Command(name = "promote", mixinStandardHelpOptions = true, description = {
      "Continues with an outdated copy of a replicated claim, when the current one is gone.",
      "Without --lose-writes, it only tells what would be lost."})
  void promote(@Parameters(paramLabel = "CLAIM", description = CLAIM_HELP) String claim,
      @Parameters(paramLabel = "NODE", description = "The node with the outdated copy.") String node,
      @Option(names = "--lose-writes", description = "Give up the writes that this copy lacks.") boolean isConfirmed)
      throws IOException, InterruptedException {
    var key = claim(claim, "default");
    run(client -> {
      var replicated = new ReplicatedClaim(client, key);
      print("Gave up " + replicated.promote(node(node), isConfirmed, SystemTime.CLOCK.instant()));
      if (!replicated.follow(now -> !now.roles().forced(), Wait.atMost(PROMOTION_TIMEOUT), this::print)) {
        throw new UserError("node " + node + " has not taken the volume yet; it does when it runs and its copy is"
            + " complete, which \"keelson volumes\" shows");
      }
      print("Node " + node + " is the primary of " + key);
    });
  }

  @Command(name = "cancel", mixinStandardHelpOptions = true,
      description = "Cancels a move or restore that has not switched to the new copy yet.")
  void cancel(@Parameters(paramLabel = "CLAIM", description = CLAIM_HELP) String claim)
      throws IOException, InterruptedException {
    var key = claim(claim, "default");
    run(client -> {
      if (new ReplicatedClaim(client, key).settledReplicas().isPresent()) {
        new ReplicaMover(client, key, this::print).cancel();
        print("Cancelled the move of a copy of " + key + ".");
      } else {
        new Transfers(client).cancel(key);
        print("Cancelled the transfer of " + key + "; \"keelson volumes\" shows when it has been undone.");
      }
    });
  }

  static ObjectKey claim(String text, String namespace) {
    int slash = text.indexOf('/');
    var key = new ObjectKey(slash < 0 ? namespace : text.substring(0, slash), text.substring(slash + 1));
    if (!Names.labelErrors(key.namespace()).isEmpty() || !Names.subdomainErrors(key.name()).isEmpty()) {
      throw new UserError("\"" + text + "\" is not the name of a claim: write it as NAMESPACE/NAME");
    }
    return key;
  }

  static BackupSelector snapshot(String id) {
    if (id.isEmpty()) {
      throw new UserError("--snapshot is empty: \"keelson volumes backups\" lists the snapshots");
    }
    return new BackupSelector.Snapshot(id);
  }

  static String node(String name) {
    if (!Names.subdomainErrors(name).isEmpty()) {
      throw new UserError("\"" + name + "\" is not the name of a node: \"keelson status\" lists them");
    }
    return name;
  }

  boolean namesCluster() {
    return kubeconfig != null;
  }

  void run(Work work) throws IOException, InterruptedException {
    if (!format.equals("text")) {
      throw new ParameterException(command(), "--output is only for the list of volumes");
    }
    connect(work);
  }

  /** Runs the work with a client that fails over between servers, because a move takes long. */
  void connect(Work work) throws IOException, InterruptedException {
    Logs.start("off", List.of(), false); // the API client logs its retries
    try (var servers = open(kubeconfig != null ? Target.Kubeconfigs.of(kubeconfig)
        : Target.find(MachineLayout.SYSTEM, this::localCluster, System.getenv()))) {
      work.run(new RestClient(servers));
    }
  }

  private static ServerRing open(Target target) throws IOException {
    return switch (target) {
      case Target.Kubeconfigs cluster -> ServerRing.read(cluster.files(), "keelson");
      case Target.Server(var installation) -> {
        var others = new LearnedServers();
        others.set(installation.knownServers());
        yield ServerRing.read(List.of(installation.adminKubeconfig()), others, "keelson");
      }
      case Target.Node _ ->
          open(Target.fromEnvironment(System.getenv()).orElseThrow(() -> new UserError("this machine is not a"
          + " server, so it cannot manage volumes; run the command on a server, or give --kubeconfig")));
    };
  }

  void print(String line) {
    command().getOut().println(line);
  }

  private CommandLine command() {
    return requireNonNull(spec).commandLine();
  }
}
