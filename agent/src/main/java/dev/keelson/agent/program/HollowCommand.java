package dev.keelson.agent.program;

import dev.keelson.agent.hollow.HollowCluster;
import dev.keelson.agent.hollow.HollowSettings;
import dev.keelson.agent.hollow.HollowVolumes;
import dev.keelson.agent.hollow.Latency;
import dev.keelson.agent.hollow.RoundRobinTransport;
import dev.keelson.orchestrator.client.ClientProgram;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.serving.flag.DurationConverter;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code keelson hollow}: runs nodes whose containers are simulated. */
@Command(
    name = "hollow",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
        "Registers simulated nodes, whose pods run without real containers.",
        "A container's command determines its simulated behaviour: \"sleep 5\" exits after five seconds, and a server"
            + " keeps running. Init containers, containers of Jobs, and shell images without a command exit at once."
            + " Pulls from a registry whose name ends in .invalid fail.",
        "These pod annotations, each with the prefix hollow.keelson.dev/, override the behaviour: run-time, exit-code,"
            + " ready-after, ready, stop-time."
    },
    footer = {"", "Example: keelson hollow --nodes=100 --kubeconfig=/var/lib/keelson/pki/admin.conf"})
public final class HollowCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(HollowCommand.class);
  /** Pod reports and heartbeats may each have this many requests in flight, and a connection carries 64. */
  private static final int IN_FLIGHT_PER_CONNECTION = 32;

  @Option(names = "--nodes", paramLabel = "COUNT", defaultValue = "1",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  private int nodes = 1;

  @Option(names = "--kubeconfig", paramLabel = "FILE", split = ",", required = true,
      description = "Path to a kubeconfig file. For failover, give one file per API server, separated by commas.")
  private List<Path> kubeconfigs = List.of();

  @Option(names = "--name-prefix", paramLabel = "TEXT", defaultValue = "hollow-",
      description = "Prefix of the node names, which are numbered from 1 (default: ${DEFAULT-VALUE}).")
  private String prefix = "hollow-";

  @Option(names = "--cpu", paramLabel = "QUANTITY", defaultValue = "4",
      description = "CPU capacity of each node (default: ${DEFAULT-VALUE}).")
  private String cpu = "4";

  @Option(names = "--memory", paramLabel = "QUANTITY", defaultValue = "16Gi",
      description = "Memory capacity of each node (default: ${DEFAULT-VALUE}).")
  private String memory = "16Gi";

  @Option(names = "--pods", paramLabel = "COUNT", defaultValue = "110",
      description = "Maximum number of pods on each node (default: ${DEFAULT-VALUE}).")
  private String pods = "110";

  @Option(names = "--pull-delay", paramLabel = "TIME", defaultValue = "0s", converter = DurationConverter.class,
      description = "Simulated time to pull an image that is not on the node yet (default: ${DEFAULT-VALUE}).")
  private Duration pullDelay = Duration.ZERO;

  @Option(names = "--start-delay", paramLabel = "TIME", defaultValue = "0s", converter = DurationConverter.class,
      description = "Simulated time to start a container (default: ${DEFAULT-VALUE}).")
  private Duration startDelay = Duration.ZERO;

  @Option(names = "--stop-delay", paramLabel = "TIME", defaultValue = "0s", converter = DurationConverter.class,
      description = "Simulated time to stop a container (default: ${DEFAULT-VALUE}).")
  private Duration stopDelay = Duration.ZERO;

  @Option(names = "--run-time", paramLabel = "TIME", defaultValue = "0s", converter = DurationConverter.class,
      description = "Simulated run time of commands that exit by themselves, such as echo (default: ${DEFAULT-VALUE}).")
  private Duration runTime = Duration.ZERO;

  @Option(names = "--failure-rate", paramLabel = "FRACTION", defaultValue = "0",
      description = "Fraction of image pulls and container starts that fail, from 0 to 1 (default: ${DEFAULT-VALUE}).")
  private double failureRate;

  @Option(names = "--seed", paramLabel = "NUMBER",
      description = "Random seed for simulated failures (default: different for each run).")
  private @Nullable Long seed;

  @Option(names = "--events", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Record events for nodes and pods (default: ${DEFAULT-VALUE}).")
  private boolean events = true;

  @Option(names = "--volumes", paramLabel = "BOOL", arity = "0..1", defaultValue = "true", fallbackValue = "true",
      description = "Provision simulated volumes for claims of the storage class"
          + " \"hollow\" (default: ${DEFAULT-VALUE}).")
  private boolean volumes = true;

  @Option(names = "--requests-in-flight", paramLabel = "COUNT", defaultValue = "32",
      description = "Maximum number of concurrent API requests (default: ${DEFAULT-VALUE}).")
  private int inFlightMax = 32;

  @Override
  public Integer call() throws Exception {
    return ClientProgram.run(this::start);
  }

  /** Returns only after a fatal error. */
  private void start(Closer parts) throws Exception {
    var fault = new CompletableFuture<Throwable>();
    var latency = new Latency(pullDelay, startDelay, stopDelay, runTime, failureRate);
    var capacity = Map.of("cpu", cpu, "memory", memory, "pods", pods, "ephemeral-storage", "100Gi");
    var settings = new HollowSettings(nodes, prefix, capacity, latency, events, inFlightMax);
    long randomSeed = seed == null ? ForwardClock.SYSTEM.millis() : seed;
    var connections = new ArrayList<ServerRing>();
    do {
      connections.add(parts.add(ServerRing.read(kubeconfigs, "kubelet")));
    } while (connections.size() * IN_FLIGHT_PER_CONNECTION < inFlightMax);
    var client = new RestClient(new RoundRobinTransport(connections));
    var random = new Random(randomSeed);
    parts.add(HollowCluster.start(client, settings, ForwardClock.SYSTEM, random, fault::complete));
    if (volumes) {
      parts.add(HollowVolumes.start(client, ForwardClock.SYSTEM, random));
    }
    LOG.atInfo().addKeyValue("nodes", nodes).addKeyValue("seed", randomSeed).log("ready: all nodes are registered");
    var broken = fault.join();
    throw new IOException("the simulation cannot continue: " + broken, broken);
  }
}
