package dev.keelson.agent.network;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.address.PodRanges;
import dev.keelson.agent.firewall.RuleReporter;
import dev.keelson.agent.firewall.RuleSync;
import dev.keelson.agent.tool.ToolFailure;
import dev.keelson.agent.tool.Tools;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.informer.Informer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains the network of the node's pods. It remains when the agent stops, because the pods keep running. */
public final class PodNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PodNetwork.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Routes are deleted with an interface that was down for a moment, and there is no notification of that. */
  private static final Duration ROUND = Duration.ofSeconds(30);

  private final NetworkSettings settings;
  private final Tools tools;
  private final Informer nodes;
  private final RuleReporter reporter;
  private final RuleSync rounds;
  private final CompletableFuture<Void> guarded;
  private final Runnable silence;
  private final CompletableFuture<Void> ready = new CompletableFuture<>();
  /** Why the pods of a node had no route in the last round, so that each cause is reported once. */
  private Map<String, String> unrouted = Map.of();
  private boolean kernelIsSet;

  private PodNetwork(NetworkSettings settings, Informer nodes, CompletableFuture<Void> guarded, InstantSource clock,
      RuleReporter reporter) {
    this.settings = settings;
    this.tools = settings.tools();
    this.nodes = nodes;
    this.reporter = reporter;
    this.rounds = new RuleSync("the pod network", new Writing(), ROUND, clock, reporter);
    this.guarded = guarded;
    var _ = guarded.thenRun(rounds::news);
    this.silence = nodes.listen((before, after) -> {
      if (!before.map(PodRanges.Claim::of).equals(after.map(PodRanges.Claim::of))) {
        rounds.news();
      }
    });
  }

  /**
   * Starts; pods can be connected once the node has its pod network.
   *
   * @param nodes of the whole cluster; closed by the caller
   * @param guarded completes when network policies are in force, and pods may be connected
   */
  public static PodNetwork start(NetworkSettings settings, Informer nodes, CompletableFuture<Void> guarded,
      InstantSource clock, RuleReporter reporter) {
    var network = new PodNetwork(settings, nodes, guarded, clock, reporter);
    network.rounds.news();
    network.rounds.begin(nodes.synced());
    return network;
  }

  /** Whether an earlier run has configured the container runtime, which can then connect pods from its start on. */
  public static boolean isConfigured(Path configurations) {
    return Files.exists(configuration(configurations));
  }

  /** The file by which the container runtime attaches pods. */
  public static Path configuration(Path configurations) {
    return configurations.resolve(CniConfiguration.FILE);
  }

  /** Completes when pods can be connected: the node has its pod network, and the runtime is configured. */
  public CompletableFuture<Void> ready() {
    return ready;
  }

  private final class Writing implements RuleSync.Work {
    @Override
    public void apply() throws IOException, InterruptedException {
      if (!kernelIsSet) {
        KernelSettings.write(tools);
        kernelIsSet = true;
      }
      write();
    }

    @Override
    public void rewrite() throws IOException, InterruptedException {
      write();
    }
  }

  private void write() throws IOException, InterruptedException {
    var all = nodes.indexer().all();
    var ranges = PodRanges.of(all, settings.nodeName());
    var peers = all.stream().map(node -> Peer.of(node, ranges)).toList();
    var self = peers.stream().filter(peer -> peer.name().equals(settings.nodeName())).findFirst().orElse(Peer.NOBODY);
    var underlays = underlays(self);
    Predicate<String> near = address -> underlays.stream()
        .filter(underlay -> Peer.areAlike(underlay.address(), address)).allMatch(each -> each.reaches(address));
    var wanted = Routes.wanted(peers, settings.nodeName(), near);
    var tunnelled = underlays.stream().filter(underlay -> wanted.values().stream()
        .anyMatch(hop -> hop.tunnelled() && Peer.areAlike(hop.gateway(), underlay.address()))).toList();
    var failures = route(wanted, tunnelled, self);
    var causes = new TreeMap<>(ranges.refusals());
    peers.forEach(peer -> peer.podNetworks().stream().filter(failures::containsKey)
        .forEach(network -> causes.putIfAbsent(peer.name(), String.valueOf(failures.get(network)))));
    report(causes);
    hide(peers, near);
    if (ranges.refusals().containsKey(self.name())) {
      throw new IOException(ranges.refusals().get(self.name()) + "; delete the node and let it join again");
    }
    configure(self, underlays.stream()
        .map(underlay -> tunnelled.contains(underlay) ? Tunnel.mtu(underlay) : underlay.mtu())
        .min(Comparator.naturalOrder()));
  }

  private void report(Map<String, String> causes) {
    causes.forEach((name, cause) -> {
      if (!cause.equals(unrouted.get(name))) {
        nodes.indexer().get(ObjectKey.of(name)).ifPresent(node -> reporter.warn("v1", "Node", node,
            "FailedToCreateRoute", "Node " + settings.nodeName() + " has no route to the pods of this node: " + cause));
      }
    });
    unrouted = causes;
  }

  private List<Underlay> underlays(Peer self) throws IOException, InterruptedException {
    var routes = self.addresses().stream().anyMatch(Peer::isSix) ? tools.run("ip", "-j", "-6", "route", "show") : "[]";
    return Underlay.of(JSON.readTree(tools.run("ip", "-j", "addr", "show")), JSON.readTree(routes), self.addresses());
  }

  /** Makes this node's end of the tunnel anew if it is not as it should be; its routes go with the old one. */
  private void dig(Underlay underlay, Peer self) throws IOException, InterruptedException {
    var links = JSON.readTree(tools.run("ip", "-d", "-j", "link", "show"));
    var own = self.podNetworks().stream().filter(network -> Peer.areAlike(network, underlay.address())).findFirst();
    if (own.isEmpty() || Tunnel.fits(links, underlay)) {
      return;
    }
    var device = Tunnel.device(underlay.address());
    if (links.valueStream().anyMatch(link -> link.path("ifname").asText().equals(device))) {
      tools.run("ip", "link", "del", device);
    }
    for (var command : Tunnel.open(underlay, own.get())) {
      tools.run(command.toArray(String[]::new));
    }
  }

  /** Returns the error for each network that has no route. The other networks are not affected by it. */
  private Map<String, String> route(Map<String, NextHop> wanted, List<Underlay> tunnelled, Peer self)
      throws IOException, InterruptedException {
    var failures = new HashMap<String, String>();
    for (var underlay : tunnelled) {
      try {
        dig(underlay, self);
      } catch (ToolFailure failed) {
        wanted.forEach((network, hop) -> {
          if (hop.tunnelled() && Peer.areAlike(hop.gateway(), underlay.address())) {
            failures.put(network, String.valueOf(failed.getMessage()));
          }
        });
      }
    }
    var present = new TreeMap<>(routes("-4"));
    present.putAll(routes("-6"));
    for (var step : Routes.steps(present, wanted)) {
      try {
        for (var command : step) {
          tools.run(command.toArray(String[]::new));
        }
      } catch (ToolFailure failed) {
        Routes.network(step).filter(wanted::containsKey).ifPresentOrElse(
            network -> failures.putIfAbsent(network, String.valueOf(failed.getMessage())),
            () -> LOG.warn("Failed to remove a route: {}", failed.getMessage()));
      }
    }
    return failures;
  }

  private Map<String, NextHop> routes(String family) throws IOException, InterruptedException {
    return Routes.present(JSON.readTree(tools.run("ip", "-j", family, "route", "show", "proto", Routes.PROTOCOL)));
  }

  private void hide(List<Peer> peers, Predicate<String> near) throws ToolFailure, InterruptedException {
    // Each time, because loading another firewall usually flushes all rules.
    var rules = Masquerade.rules(peers, settings.nodeName(), near);
    if (!rules.isEmpty()) {
      tools.feed(rules, "nft", "-f", "-");
    }
  }

  /** Last, as the runtime counts the network as ready from then on. */
  private void configure(Peer self, Optional<Integer> mtu) throws IOException, InterruptedException {
    var own = self.podNetworks();
    if (own.isEmpty() || !guarded.isDone()) {
      return;
    }
    var text = CniConfiguration.of(own, mtu).toPrettyString() + "\n";
    var file = settings.configurations().resolve(CniConfiguration.FILE);
    if (!Files.exists(file) || !Files.readString(file).equals(text)) {
      Files.createDirectories(settings.configurations());
      replace(file, text);
    }
    FormerNetworks.removeAddresses(tools, own);
    ready.complete(null);
  }

  private static void replace(Path file, String text) throws IOException {
    // The runtime reads whatever ends in .conflist, half written or not.
    var draft = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(draft, text);
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    silence.run();
    rounds.close();
  }
}
